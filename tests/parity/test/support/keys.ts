/**
 * Nodes in virtual time whose registries use either API, also within one cluster. A test writes its app once, with promises, and the
 * Effect API wraps that in effects.
 */
import * as Address from "@gc/core/Address"
import * as Cluster from "@gc/core/Cluster"
import { Discovery } from "@gc/core/Discovery"
import * as Peer from "@gc/core/Peer"
import { Transport } from "@gc/core/Transport"
import type { RegistryServeOptions, StopReason } from "@gc/node"
import * as NodeApi from "@gc/node/effect"
import * as Registry from "@gc/registry"
import { SimulatedNetwork, TestDiscovery } from "@gc/testkit"
import {
  Clock,
  Context,
  Effect,
  Exit,
  type Fiber,
  Layer,
  Metric,
  Random,
  Scheduler,
  Schema,
  Scope,
  Stream
} from "effect"
import { onTestFinished } from "vitest"
// oxlint-disable-next-line no-restricted-imports -- no public tool mixes both APIs in virtual time
import { CallTimers } from "../../../../packages/node/src/internal/calls/callTimers.ts"
// oxlint-disable-next-line no-restricted-imports -- the same
import { VirtualTime } from "../../../../packages/node/src/internal/testing/virtualTime.ts"
import { makeLog } from "./logs.ts"
import type { Api } from "./situations.ts"

interface Started {
  /** The input `"watch"` asks for a stream. Like a query, the handler goes on after a cancellation. */
  handle(input: unknown): unknown
  readonly stop: (reason: StopReason) => unknown
}

/** `signal` aborts when the key's scope closes. */
export type Start = (key: string, context: { signal: AbortSignal; close: () => void }) => Started | Promise<Started>

interface CallOptions {
  readonly timeout?: number
  readonly wait?: boolean
  readonly signal?: AbortSignal
}

/** A call rejects with an error that has `message`, and also `code` and `mayHaveRun` if it comes from gc. */
export interface Keys {
  readonly serve: (start: Start, options?: RegistryServeOptions) => Promise<{ close: () => Promise<void> }>
  readonly hold: (key: string) => Promise<unknown>
  readonly call: (key: string, input?: unknown, options?: CallOptions) => Promise<unknown>
  readonly watch: (key: string) => AsyncIterable<unknown>
}

export const hang = (): Promise<never> => new Promise(() => {})

const plainKeys = async (cluster: Effect.Success<typeof NodeApi.make>, name: string): Promise<Keys> => {
  const registry = await cluster.registry(name)
  return {
    serve: async (start, options) => registry.serve(start, options),
    hold: async (key) => registry.hold(key, () => "held"),
    call: (key, input = null, options) => registry.call(key, input, options),
    watch: (key) => registry.stream(key, "watch", { timeout: Infinity })
  }
}

class Thrown extends Schema.TaggedError<Thrown>()("Thrown", { message: Schema.String }) {}

const attempt = <A>(action: () => A | Promise<A>) =>
  Effect.tryPromise({ try: async () => action(), catch: (error) => new Thrown({ message: (error as Error).message }) })

const withCode = (error: Registry.RegistryError | Thrown) => {
  if (error._tag === "Thrown") return error
  const { mayHaveRun, message, reason } = error
  return Object.assign(new Error(message), { mayHaveRun, code: "code" in reason ? reason.code : "notHeld" })
}

const effectKeys = async (context: Context.Context<Cluster.Cluster | Scope.Scope>, name: string): Promise<Keys> => {
  const perform = Effect.runPromiseWith(context)
  const registry = await perform(Registry.make(name, { error: Thrown }))
  const wrap = (start: Start) =>
    Effect.fnUntraced(function* (key: string, { close }: Registry.KeyContext) {
      const signal = yield* Effect.abortSignal
      const started = yield* attempt(() => start(key, { signal, close: () => Effect.runSync(close) }))
      return {
        handle: (input: unknown) =>
          input === "watch"
            ? Stream.flatMap(Stream.fromEffect(attempt(() => started.handle(input))), (items) => {
                const iterator = (items as AsyncIterable<unknown>)[Symbol.asyncIterator]()
                const results = Stream.fromEffectRepeat(attempt(() => iterator.next()))
                return Stream.map(
                  Stream.takeWhile(results, ({ done }) => done !== true),
                  ({ value }) => value
                )
              })
            : Effect.uninterruptible(attempt(() => started.handle(input))),
        stop: started.stop && ((reason: StopReason) => attempt(() => started.stop(reason)))
      }
    })
  return {
    serve: async (start, options) => {
      const scope = Scope.forkUnsafe(Context.get(context, Scope.Scope))
      await perform(Scope.provide(registry.serve(wrap(start), options as Registry.ServeOptions), scope))
      return { close: () => perform(Scope.close(scope, Exit.void)) }
    },
    hold: (key) => perform(registry.hold(key, () => Effect.succeed("held"))),
    call: (key, input = null, { signal, ...options } = {}) =>
      perform(Effect.mapError(registry.call(key, input, options), withCode), { signal }),
    watch: (key) =>
      Stream.toAsyncIterableWith(
        Stream.mapError(registry.stream(key, "watch", { timeout: Infinity }), withCode),
        context
      )
  }
}

export interface KeyNode {
  readonly host: string
  readonly cluster: Cluster.Service
  readonly open: (name?: string) => Promise<Keys>
  /** Begins to stop, as after a signal. */
  readonly signal: () => void
  /** Shuts down in the order of its API: plain Node leaves first, and Effect closes its layers first. */
  readonly stop: () => Promise<void>
  readonly leave: () => Promise<void>
  readonly kill: () => void
}

export const keyFixture = async (links: { seed?: number; latency?: number; jitter?: number } = {}) => {
  const time = new VirtualTime(Date.UTC(2026, 0, 1), undefined)
  const { layer, lines } = makeLog()
  const base = Effect.context<never>().pipe(
    Random.withSeed(links.seed ?? 0),
    Effect.provide(Layer.merge(layer, Layer.succeed(Metric.MetricRegistry, new Map()))),
    Effect.runSync,
    Context.add(Clock.Clock, time.clock),
    Context.add(Scheduler.Scheduler, time.scheduler)
  )
  const [perform, act] = [Effect.runPromiseWith(base), Effect.runSyncWith(base)]
  const run = async <A>(promise: Promise<A>): Promise<A> => {
    let isDone = false
    promise.finally(() => (isDone = true)).catch(() => {})
    await time.pass(600_000, () => isDone)
    if (!isDone) throw new Error("the promise has not settled after ten virtual minutes")
    return promise
  }
  const outer = Scope.makeUnsafe()
  const network = await perform(Scope.provide(SimulatedNetwork.make({ latency: 2, ...links }), outer))
  const all = Scope.forkUnsafe(outer, "parallel")
  const killed = new Set<string>()
  const refused = new Set<string>()
  const pairOf = (a: string, b: string) => [a, b].toSorted().join()
  onTestFinished(async () => {
    for (const host of killed) act(network.restart(host))
    await run(perform(Scope.close(outer, Exit.void)))
  })

  /** Starts a node whose discovery lists these hosts. */
  const boot = async (host: string, api: Api, listed: ReadonlyArray<string>): Promise<KeyNode> => {
    for (const each of listed) network.transport(each, { port: 1 })
    const own = network.transport(host, { port: 1 })
    const dial: typeof own.dial = (address, ...rest) =>
      own.dial(refused.has(pairOf(host, address.host)) ? Address.make("memory", host, 2) : address, ...rest)
    const peers = listed.map((each) => Peer.fromAddress(Address.make("memory", each, 1)))
    const scope = Scope.forkUnsafe(all, "sequential")
    const ofHost = base.pipe(Context.add(Clock.Clock, network.clock(host)), Context.add(Scope.Scope, scope))
    const cluster = await Effect.runPromiseWith(ofHost)(
      Cluster.make({ cluster: "test", cookie: `hex:${"00".repeat(32)}`, node: `node@${host}` }).pipe(
        Effect.provideService(Transport, { ...own, dial }),
        Effect.provideServiceEffect(
          Discovery,
          Effect.map(TestDiscovery.make({ peers }), ({ source }) => source)
        )
      )
    )
    const timers: CallTimers = {
      set: (onTimeout, millis, call) =>
        Effect.runForkWith(ofHost)(Effect.map(Effect.sleep(millis), () => onTimeout(call))),
      clear: (timer) => (timer as Fiber.Fiber<void> | undefined)?.interruptUnsafe()
    }
    const context = ofHost.pipe(Context.add(Cluster.Cluster, cluster), Context.add(CallTimers, timers))
    const plain = api === "node" ? await Effect.runPromiseWith(context)(NodeApi.make) : undefined
    plain?.on("handlerError", () => {})
    const signal = () => cluster.unstableInternals().shutdown.begin()
    return {
      host,
      cluster,
      open: (name = "rooms") => (plain === undefined ? effectKeys(context, name) : plainKeys(plain, name)),
      signal,
      stop: async () => {
        signal()
        if (plain !== undefined) await perform(cluster.leave)
        await perform(Scope.close(scope, Exit.void))
      },
      leave: () => perform(cluster.leave),
      kill: () => act(network.kill((killed.add(host), host)))
    }
  }

  return {
    network,
    logs: lines,
    act,
    run,
    boot,
    now: () => time.now,
    advance: (millis: number) => time.pass(millis),
    sleep: (millis: number) => perform(Effect.sleep(millis)),
    /** Starts nodes that list each other, and opens the registry on each. */
    form: async <const Host extends string>(api: Api, hosts: ReadonlyArray<Host>) => {
      const open = async (host: Host) => {
        const node = await boot(host, api, hosts)
        return [host, { ...node, ...(await node.open()) }] as const
      }
      const nodes = await run(Promise.all(hosts.map(open)))
      await time.pass(3_000)
      return Object.fromEntries(nodes) as Record<Host, KeyNode & Keys>
    },
    /** Makes a firewall refuse the connections between two hosts. */
    refuse: (a: string, b: string) => act(network.cut((refused.add(pairOf(a, b)), a), b)),
    heal: () => act((refused.clear(), network.heal))
  }
}
