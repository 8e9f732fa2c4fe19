import type { ChannelError } from "@gc/core/ChannelError"
import * as Effect from "effect/Effect"
import * as Exit from "effect/Exit"
import * as Scope from "effect/Scope"
import type { Server } from "../Cluster.ts"
import { GcError } from "../GcError.ts"
import { left, type Runner } from "./runner.ts"

const serverOf = (close: Server["close"]): Server => ({ close, [Symbol.asyncDispose]: close })

/** Gives each server of procedures or keys a scope, which the app closes through a `Server`. */
export class ServerScopes {
  readonly #runner: Runner
  readonly #scope = Scope.makeUnsafe("parallel")

  constructor(runner: Runner) {
    this.#runner = runner
  }

  /** Starts a server. The app's `close()` runs the server's own `close`, and then closes its scope. */
  open(
    subject: string,
    serve: Effect.Effect<{ readonly close: Effect.Effect<void> }, ChannelError, Scope.Scope>
  ): Server {
    if (this.#runner.ended) throw left()
    // The wrapper from `@gc/node/effect` is closing. As on a node that is leaving, the new server is already closed.
    if (this.#scope.state._tag === "Closed") return serverOf(async () => {})
    const scope = Scope.forkUnsafe(this.#scope)
    const closeScope = Scope.close(scope, Exit.void)
    const serving = Scope.provide(serve, scope).pipe(
      Effect.onError(() => closeScope),
      Effect.mapError(({ reason }) => new GcError(reason._tag, `cannot serve ${subject}: ${reason.message}`))
    )
    const closing = Effect.andThen(this.#runner.runSync(serving).close, closeScope)
    return serverOf(() => this.#runner.finish(closing))
  }

  get closeAll(): Effect.Effect<void> {
    return Scope.close(this.#scope, Exit.void)
  }
}
