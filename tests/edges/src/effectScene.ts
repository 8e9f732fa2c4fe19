/** Two nodes of the Effect API in virtual time. */
import type { Cluster } from "@gc/core/Cluster"
import * as ClusterRpc from "@gc/rpc"
import { TestNodes } from "@gc/testkit"
import * as Cause from "effect/Cause"
import type * as Context from "effect/Context"
import * as Effect from "effect/Effect"
import * as Exit from "effect/Exit"
import * as Layer from "effect/Layer"
import * as Logger from "effect/Logger"
import * as ManagedRuntime from "effect/ManagedRuntime"
import * as Metric from "effect/Metric"
import * as Rpc from "effect/rpc/Rpc"
import * as RpcGroup from "effect/rpc/RpcGroup"
import * as Schema from "effect/Schema"
import * as Scope from "effect/Scope"
import * as TestClock from "effect/testing/TestClock"
import { ignore } from "./awkward.ts"
import { expectThat, maxMessageSize, Stage } from "./checks.ts"

export type Host = "a" | "b"

/** What runs on a node. */
export type Step<A> = Effect.Effect<A, unknown, Cluster | Scope.Scope>

const Pings = RpcGroup.make(Rpc.make("ping", { success: Schema.String }))

interface Parts {
  readonly runtime: ManagedRuntime.ManagedRuntime<never, never>
  readonly contexts: Readonly<Record<Host, Context.Context<Cluster>>>
  readonly ping: Step<string>
  readonly hooks: { log: () => unknown }
  readonly scope: Scope.Closeable
}

export class EffectScene extends Stage {
  readonly hooks: Parts["hooks"]
  readonly #parts: Parts
  /** Holds what the present combination has opened. */
  #scope = Scope.makeUnsafe()

  constructor(parts: Parts, longest: { line: number }) {
    super(longest)
    this.hooks = parts.hooks
    this.#parts = parts
  }

  static async start(seed: number): Promise<EffectScene> {
    const longest = { line: 0 }
    const hooks: Parts["hooks"] = { log: ignore }
    const logger = Logger.map(Logger.formatLogFmt, (line) => {
      longest.line = Math.max(longest.line, line.length)
      hooks.log()
    })
    const metrics = Layer.succeed(Metric.MetricRegistry, new Map())
    const runtime = ManagedRuntime.make(Layer.mergeAll(TestClock.layer(), Logger.layer([logger]), metrics))
    const scope = Scope.makeUnsafe()
    const starting = Effect.gen(function* () {
      const { nodes } = yield* TestNodes.make(["a", "b"], { cluster: { maxMessageSize }, network: { seed } })
      const own = Layer.effectContext(Effect.context<Cluster>())
      const contexts = { a: yield* nodes.a.build(own), b: yield* nodes.b.build(own) }
      const handlers = Pings.toLayer({ ping: () => Effect.succeed("pong") })
      yield* nodes.b.build(Layer.provide(ClusterRpc.layerServer("pings", Pings), handlers))
      yield* TestClock.adjust("1 second")
      const ping = Effect.flatMap(ClusterRpc.makeClients("pings", Pings), ({ any }) => any.ping())
      return new EffectScene({ runtime, contexts, ping, hooks, scope }, longest)
    })
    return runtime.runPromise(Scope.provide(starting, scope))
  }

  /** Runs a step on a node, and rejects with its error or defect. The result comes in a box, since a promise would look for its `then`. */
  async on<A>(host: Host, step: Step<A>): Promise<{ readonly value: A }> {
    const exit = await Effect.runPromiseExitWith(this.#parts.contexts[host])(Scope.provide(step, this.#scope))
    if (Exit.isSuccess(exit)) return exit
    throw Cause.squash(exit.cause)
  }

  /** Runs a step that has to succeed. */
  async open<A>(host: Host, step: Step<A>): Promise<A> {
    const { hasFailed, result } = await this.settle(() => this.on(host, step))
    if (hasFailed) throw result
    return (result as { readonly value: A }).value
  }

  advance(millis: number): Promise<void> {
    return this.#parts.runtime.runPromise(TestClock.adjust(millis))
  }

  async expectWorking(): Promise<void> {
    this.hooks.log = ignore
    const scope = this.#scope
    this.#scope = Scope.makeUnsafe()
    await this.settle(() => this.on("a", Scope.close(scope, Exit.void)))
    const { hasFailed } = await this.settle(() => this.on("a", this.#parts.ping))
    expectThat(!hasFailed, "broken", "the nodes can no longer call each other")
  }

  async close(): Promise<void> {
    await this.#parts.runtime.runPromise(Scope.close(this.#parts.scope, Exit.void))
    await this.#parts.runtime.dispose()
  }
}
