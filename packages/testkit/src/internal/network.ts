import * as OptionChecks from "@gc/core/unstable/OptionChecks"
import * as Duration from "effect/Duration"
import * as Effect from "effect/Effect"
import * as Layer from "effect/Layer"
import * as Predicate from "effect/Predicate"
import * as Address from "@gc/core/Address"
import * as Field from "@gc/core/Field"
import * as Transport from "@gc/core/Transport"
import type { Options, Route, SimulatedNetwork } from "../SimulatedNetwork.ts"
import type { Endpoint } from "./endpoint.ts"
import { hostClock } from "./hostClock.ts"
import { memoryTransport } from "./memoryTransport.ts"
import { makePaths } from "./paths.ts"
import type { Machine, NetworkEvent, Simulation } from "./simulation.ts"
import { makeTimeline } from "./timeline.ts"

const maxEvents = 10_000
const defaultWindow = 262_144

const millis = (input: Duration.Input): number => Duration.toMillis(Duration.fromInputUnsafe(input))

const isNumeric = (given: unknown): boolean => typeof given !== "object" && !Number.isNaN(Number(given))

const networkOptions = Field.struct({
  latency: OptionChecks.anyDuration("How long a packet takes to travel one way.", 0),
  jitter: OptionChecks.anyDuration("The maximum random delay that is added to the latency.", 0),
  loss: OptionChecks.optional<number>("The fraction of packets that are lost.", "a number from 0 to 1", isNumeric),
  seed: OptionChecks.optional<string | number>("The seed for all random numbers.", "a string or a number", () => true),
  window: OptionChecks.optional<number>("How many unread bytes a connection can hold.", "a number of bytes", isNumeric),
  onEvent: OptionChecks.optional<Options["onEvent"]>("Is called for every event.", "a function", Predicate.isFunction)
})

const transportOptions = Field.struct({
  port: OptionChecks.optional<number>("The port to listen on.", "a port", isNumeric)
})

/**
 * Returns the directions that a route covers: one for `{ from, to }`, and both for a pair of hosts.
 */
const pairs = (route: Route): ReadonlyArray<readonly [from: string, to: string]> =>
  "from" in route
    ? [[route.from, route.to]]
    : [
        [route[0], route[1]],
        [route[1], route[0]]
      ]

const makeMachines = () => {
  const machines = new Map<string, Machine>()
  /** Returns the machine with this name, and creates it if necessary. */
  const machine = (name: string): Machine => {
    const { host } = Address.make("memory", name, 0)
    let found = machines.get(host)
    if (found === undefined) {
      found = {
        name: host,
        listeners: new Map(),
        dials: new Set(),
        sleepers: new Set(),
        paused: false,
        up: true,
        portsTaken: 0
      }
      machines.set(host, found)
    }
    return found
  }
  const known = (name: string): Machine => {
    const found = machines.get(name.toLowerCase())
    if (found !== undefined) return found
    const names = [...machines.keys()].join(", ") || "none"
    throw new Error(`the simulated network has no host "${name}"; its hosts are: ${names}`)
  }
  return { machine, known, isKnown: (name: string) => machines.has(name), all: () => machines.values() }
}

const makeEvents = (now: () => number, onEvent: ((event: NetworkEvent) => void) | undefined) => {
  const events: Array<NetworkEvent> = []
  const record = (event: Omit<NetworkEvent, "at">): void => {
    const complete = { at: now(), ...event }
    if (events.length === 2 * maxEvents) events.splice(0, maxEvents)
    events.push(complete)
    onEvent?.(complete)
  }
  return { record, read: Effect.sync(() => events.slice(-maxEvents)) }
}

export const makeNetwork = Effect.fnUntraced(function* (given: Options) {
  const options = OptionChecks.expectOptions(networkOptions, given)
  const timeline = yield* makeTimeline
  const machines = makeMachines()
  const events = makeEvents(timeline.now, options.onEvent)
  const paths = makePaths(options.seed ?? 0, {
    latency: millis(options.latency),
    jitter: millis(options.jitter),
    loss: options.loss ?? 0
  })
  const endpoints = new Set<Endpoint>()
  const simulation: Simulation = {
    timeline,
    paths,
    endpoints,
    window: options.window ?? defaultWindow,
    machine: machines.machine,
    isKnown: machines.isKnown,
    record: events.record
  }
  let unnamed = 0

  const note = (event: NetworkEvent["event"], from = "", to = "") => events.record({ event, from, to, bytes: 0 })
  const endpointsOf = (machine: Machine) => [...endpoints].filter((endpoint) => endpoint.machine === machine)
  const acknowledge = () => endpoints.forEach((endpoint) => endpoint.acknowledge())
  const transport = (host = `host-${++unnamed}`, settings?: unknown) => {
    const { port = 0 } = OptionChecks.expectOptions(transportOptions, settings)
    return memoryTransport(simulation, machines.machine(host).name, port)
  }

  const stop = (machine: Machine, reason: Transport.TransportReason): void => {
    machine.up = false
    for (const dial of machine.dials) dial.fail(reason)
    for (const listener of machine.listeners.values()) listener.end(reason)
    for (const endpoint of endpointsOf(machine)) endpoint.kill()
    for (const sleeper of machine.sleepers) timeline.soon(sleeper)
  }

  const resume = (machine: Machine): void => {
    machine.paused = false
    // After a pause, timers fire before sockets are read.
    for (const sleeper of machine.sleepers) timeline.soon(sleeper)
    for (const endpoint of endpointsOf(machine)) {
      endpoint.flush()
      endpoint.wake()
    }
    for (const listener of machine.listeners.values()) listener.wake()
    for (const dial of machine.dials) dial.wake()
  }

  const eachPair = (
    event: NetworkEvent["event"],
    route: Route,
    change: (from: string, to: string) => void
  ): Effect.Effect<void> =>
    Effect.sync(() => {
      for (const [from, to] of pairs(route)) {
        const here = machines.known(from).name
        const there = machines.known(to).name
        change(here, there)
        note(event, here, there)
      }
      acknowledge()
    })

  const withMachine = (event: NetworkEvent["event"], change: (machine: Machine) => void) => (host: string) =>
    Effect.sync(() => {
      const machine = machines.known(host)
      note(event, machine.name)
      change(machine)
    })

  const blackhole = (route: Route) => eachPair("blackhole", route, paths.drop)
  const reopen = (route: Route) => eachPair("heal", route, paths.reopen)

  yield* Effect.addFinalizer(() =>
    Effect.sync(() => {
      for (const machine of machines.all()) stop(machine, new Transport.Closed({}))
    })
  )

  const network: SimulatedNetwork["Service"] = {
    transport,
    layer: (host, settings) => Layer.succeed(Transport.Transport, transport(host, settings)),
    clock: (host) => hostClock(simulation, machines.known(host)),
    partition: (groups) =>
      Effect.sync(() => {
        const named = groups.map((group) => group.map((host) => machines.known(host).name))
        paths.partition(named)
        note("partition", named.map((group) => group.join(",")).join(" "))
        acknowledge()
      }),
    heal: Effect.sync(() => {
      paths.heal()
      note("heal")
      acknowledge()
    }),
    blackhole,
    reopen,
    loss: (rate, route) =>
      route === undefined
        ? Effect.sync(() => {
            paths.setDefault({ loss: rate })
            note("loss")
          })
        : eachPair("loss", route, (from, to) => paths.set(from, to, { loss: rate })),
    latency: (delay, route) => {
      const quality = {
        ...(delay.latency === undefined ? {} : { latency: millis(delay.latency) }),
        ...(delay.jitter === undefined ? {} : { jitter: millis(delay.jitter) })
      }
      return route === undefined
        ? Effect.sync(() => {
            paths.setDefault(quality)
            note("latency")
          })
        : eachPair("latency", route, (from, to) => paths.set(from, to, quality))
    },
    cut: (a, b) =>
      Effect.sync(() => {
        const first = machines.known(a)
        const second = machines.known(b)
        note("cut", first.name, second.name)
        for (const endpoint of [...endpointsOf(first), ...endpointsOf(second)]) endpoint.cutBetween(first, second)
      }),
    pause: withMachine("pause", (machine) => {
      machine.paused = true
    }),
    resume: withMachine("resume", resume),
    kill: withMachine("kill", (machine) => {
      machine.paused = false
      stop(machine, new Transport.Unreachable({ code: "ENETDOWN" }))
    }),
    restart: withMachine("restart", (machine) => {
      machine.up = true
    }),
    flap: (route, settings) =>
      Effect.sync(() => OptionChecks.expectKnown(settings, ["down", "up", "times"])).pipe(
        Effect.andThen(blackhole(route)),
        Effect.andThen(Effect.sleep(settings.down)),
        Effect.andThen(reopen(route)),
        Effect.andThen(Effect.sleep(settings.up)),
        Effect.repeat({ times: settings.times - 1 }),
        Effect.asVoid
      ),
    events: events.read
  }
  return network
})
