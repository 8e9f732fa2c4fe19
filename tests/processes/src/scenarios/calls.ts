import { now } from "@gc/harness/clock"
import * as Effect from "effect/Effect"
import type { NodeFleet } from "../harness/fleet.ts"
import { allSaw, pairs } from "../harness/histories.ts"
import type { NodeProcess } from "../harness/nodeProcess.ts"
import type { CallOutcome } from "../messages.ts"
import { amount, times } from "../report/rows.ts"
import { formed } from "./network.ts"
import { loopbackFleet, type Scenario, slotOf } from "./scenario.ts"

/** One node calls, and three serve. */
export const nodeCount = 4

export const callers = 64

/** The run time of a handler, in milliseconds, and of one that runs until it is interrupted. */
const shortCall = 50
const endlessCall = 600_000

/** Makes all nodes except the first one servers, and forgets the calls that they have handled before. */
const serving = Effect.fnUntraced(function* (fleet: NodeFleet) {
  const [caller, ...servers] = fleet.live as [NodeProcess, NodeProcess, ...Array<NodeProcess>]
  yield* fleet.calls(servers, { order: "serve" })
  for (const { handlers } of servers) {
    handlers.began.clear()
    handlers.interrupted.clear()
  }
  return { caller, servers }
})

/** Waits until each of these servers has begun as many more calls as there are callers. */
const busy = (fleet: NodeFleet, servers: ReadonlyArray<NodeProcess>) => {
  const before = servers.map(({ handlers }) => handlers.began.size)
  return fleet.expect("calls at all servers", () =>
    servers.every(({ handlers }, index) => handlers.began.size >= (before[index] ?? 0) + callers)
  )
}

/** Stops the callers, and returns the outcomes of their calls. Fails if a call does not end. */
const endCalls = (fleet: NodeFleet, caller: NodeProcess) =>
  Effect.map(fleet.calls([caller], { order: "endCalls" }), ([answer]) => answer?.calls ?? [])

/**
 * Lets a server end no more calls, and waits until it has its share of them. When it is then killed, its reports name exactly the calls
 * that it had.
 */
const hold = Effect.fnUntraced(function* (fleet: NodeFleet, server: NodeProcess) {
  const [answer] = yield* fleet.calls([server], { order: "hold" })
  const held = () => [...server.handlers.began.values()].filter((at) => at > (answer?.at ?? Infinity))
  yield* fleet.expect("the server's share of the calls", () => held().length >= Math.floor(callers / (nodeCount - 1)))
})

/** Kills a server under load. Returns all calls, the ones that another server repeated, and the time of the kill. */
export const killServer = Effect.fnUntraced(function* (fleet: NodeFleet, isRepeatable: boolean) {
  const { caller, servers } = yield* serving(fleet)
  yield* fleet.calls([caller], { order: "call", callers, isRepeatable, millis: shortCall })
  yield* busy(fleet, servers)
  const [victim, ...others] = servers
  yield* hold(fleet, victim)
  const killed = yield* fleet.kill(victim)
  yield* busy(fleet, others)
  const calls = yield* endCalls(fleet, caller)
  yield* fleet.flush
  const isRepeated = ({ call }: CallOutcome) =>
    victim.handlers.began.has(call) && others.some(({ handlers }) => handlers.began.has(call))
  return { victim, calls, repeated: calls.filter(isRepeated), killed }
})

/** Kills the calling node while servers handle its calls. Returns the time until each handler was interrupted. */
export const killCaller = Effect.fnUntraced(function* (fleet: NodeFleet) {
  const { caller, servers } = yield* serving(fleet)
  const count = (what: "began" | "interrupted") => servers.reduce((sum, { handlers }) => sum + handlers[what].size, 0)
  yield* fleet.calls([caller], { order: "call", callers, isRepeatable: false, millis: endlessCall })
  yield* fleet.expect("a handler for each call", () => count("began") === callers)
  const killed = yield* fleet.kill(caller)
  yield* fleet.expect("the interruption of all handlers", () => count("interrupted") === callers)
  return servers.flatMap(({ handlers }) => [...handlers.interrupted.values()].map((at) => at - killed))
})

export const failed = (calls: ReadonlyArray<CallOutcome>) => calls.filter(({ failure }) => failure !== undefined)

/** Counts the calls that failed for a reason that is not allowed. */
const unexpectedFailures = (measure: string, calls: ReadonlyArray<CallOutcome>, allowed: ReadonlyArray<string>) => {
  const wrong = failed(calls).map(({ failure = "" }) => failure)
  const others = wrong.filter((failure) => !allowed.includes(failure))
  return amount(measure, others.length, "", 0, [...new Set(others)])
}

const rounds = 5

/** Restarts the node of a process that has ended. */
const replace = Effect.fnUntraced(function* (fleet: NodeFleet, gone: NodeProcess) {
  const slot = slotOf(fleet, gone)
  const [successor] = (yield* fleet.prepare([slot])) as [NodeProcess]
  fleet.join(successor, slot)
  yield* fleet.mesh
})

/** Kills a server in each round. `millis` has the times from the kill to the end of its calls. */
const killServers = Effect.fnUntraced(function* (fleet: NodeFleet, isRepeatable: boolean) {
  const all: Array<CallOutcome> = []
  const millis: Array<number> = []
  for (let round = 0; round < rounds; round++) {
    const { calls, killed, repeated, victim } = yield* killServer(fleet, isRepeatable)
    all.push(...calls)
    millis.push(...(isRepeatable ? repeated : failed(calls)).map(({ to }) => to - killed))
    yield* replace(fleet, victim)
  }
  return { all, millis }
})

/** Sends SIGTERM to a server under load, and waits until it has ended. Returns all calls, and the time until its end. */
export const terminateServer = Effect.fnUntraced(function* (fleet: NodeFleet) {
  const { caller, servers } = yield* serving(fleet)
  yield* fleet.calls([caller], { order: "call", callers, isRepeatable: false, millis: shortCall })
  yield* busy(fleet, servers)
  const [leaver, ...others] = servers
  const signalledAt = yield* fleet.terminate(leaver)
  yield* fleet.expect("the end of the server", () => leaver.outcome !== undefined)
  const took = now() - signalledAt
  yield* busy(fleet, others)
  return { leaver, took, calls: yield* endCalls(fleet, caller) }
})

/** Stops a server under load until it is down, and continues it. Returns all calls, and the time of the stop. */
const freezeServer = Effect.fnUntraced(function* (fleet: NodeFleet) {
  const { caller, servers } = yield* serving(fleet)
  yield* fleet.calls([caller], { order: "call", callers, isRepeatable: false, millis: shortCall })
  yield* busy(fleet, servers)
  const [victim] = servers
  const frozenAt = yield* fleet.freeze(victim)
  yield* fleet.waitUntil(() => allSaw(pairs([caller], [victim]), "Down", frozenAt), 30_000)
  yield* fleet.thaw(victim)
  yield* fleet.mesh
  yield* busy(fleet, servers)
  return { frozenAt, calls: yield* endCalls(fleet, caller) }
})

/** Kills, terminates and stops servers, and then kills the calling node, under the load of 64 callers. */
export const calls: Scenario = {
  name: "calls",
  about: `kills, terminates and stops a server, and kills the calling node, under the load of ${callers} callers`,
  run: Effect.fnUntraced(function* ({ progress }) {
    const fleet = yield* loopbackFleet(nodeCount)
    yield* fleet.form
    progress("killing servers of calls that are not repeatable")
    const once = yield* killServers(fleet, false)
    progress("killing servers of repeatable calls")
    const repeatable = yield* killServers(fleet, true)
    progress("sending SIGTERM to servers")
    const terminated = yield* Effect.forEach(Array.from({ length: rounds }), () =>
      Effect.tap(terminateServer(fleet), ({ leaver }) => replace(fleet, leaver))
    )
    const interrupted: Array<number> = []
    for (let round = 0; round < rounds; round++) {
      progress(`killing the calling node, round ${round + 1} of ${rounds}`)
      const caller = fleet.live[0] as NodeProcess
      interrupted.push(...(yield* killCaller(fleet)))
      yield* replace(fleet, caller)
    }
    // Last, because a node declares no member down for a while after its own pause.
    progress("stopping a server")
    const frozen = yield* freezeServer(fleet)
    const unanswered = failed(frozen.calls).map(({ to }) => to - frozen.frozenAt)
    return [
      times("server killed, until its calls fail", once.millis, once.millis.length, { max: 1_000 }),
      unexpectedFailures("calls that fail with a reason other than `down`", once.all, ["down"]),
      times(
        "repeatable calls: server killed, until another one has answered",
        repeatable.millis,
        repeatable.millis.length,
        { max: 1_000 }
      ),
      unexpectedFailures("repeatable calls that fail", repeatable.all, []),
      times(
        "SIGTERM to a server, until its process has ended",
        terminated.map(({ took }) => took),
        rounds,
        { max: 5_000 }
      ),
      unexpectedFailures(
        "calls that fail meanwhile",
        terminated.flatMap(({ calls }) => calls),
        []
      ),
      times("server stopped, until its calls fail", unanswered, unanswered.length, { max: 7_000 }),
      unexpectedFailures("calls that then fail with a reason other than `down`", frozen.calls, ["down"]),
      times("calling node killed, until its handlers are interrupted", interrupted, rounds * callers, { max: 1_000 })
    ]
  })
}

const cuts = 20

/** Resets all connections of the calling node again and again, under the load of 64 callers. */
export const callsCut: Scenario = {
  name: "calls-cut",
  about: `resets all connections of the calling node ${cuts} times, under the load of ${callers} callers`,
  namespaces: true,
  run: Effect.fnUntraced(function* () {
    const { fleet, network } = yield* formed(nodeCount)
    const { caller, servers } = yield* serving(fleet)
    yield* fleet.calls([caller], { order: "call", callers, isRepeatable: false, millis: shortCall })
    for (let cut = 0; cut < cuts; cut++) {
      yield* busy(fleet, servers)
      yield* network.sever(slotOf(fleet, caller))
    }
    const all = yield* endCalls(fleet, caller)
    const lost = failed(all)
    return [
      times("duration of all calls", all.map(durationOf), all.length, { max: 2_000 }),
      times("duration of those that fail", lost.map(durationOf), lost.length, {}),
      unexpectedFailures("calls that fail with a reason other than `lost`", all, ["lost"])
    ]
  })
}

const durationOf = ({ from, to }: CallOutcome) => to - from
