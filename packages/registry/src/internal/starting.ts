/** Runs the `start` and the `stop` of an Effect app for the engine. Each key has a scope, which closes before the key is free. */
import type { Served } from "@gc/core/unstable/Calls"
import { withoutContext } from "@gc/core/unstable/Safeguards"
import * as Context from "effect/Context"
import * as Effect from "effect/Effect"
import * as Exit from "effect/Exit"
import type * as Fiber from "effect/Fiber"
import * as Scope from "effect/Scope"
import type { KeyContext, Started } from "../Registry.ts"
import { acceptWith, type Handling, sendExit } from "./handling.ts"
import { isStarted } from "./keys.ts"
import type { Start } from "./startedKey.ts"
import { startedText } from "./texts.ts"

type AnyStarted = Started<never, unknown, unknown, unknown>

export type AppStart = (key: string, context: KeyContext) => Effect.Effect<AnyStarted, unknown>

interface Parts extends Omit<Handling, "handler" | "run"> {
  readonly registry: string
  readonly services: Context.Context<never>
}

export const startWith =
  ({ codecs, hasSpans, maxMessageSize, name, registry, services }: Parts, start: AppStart): Start =>
  (key, events) => {
    const scope = Scope.makeUnsafe()
    const run = Effect.runForkWith(Context.add(services, Scope.Scope, scope))
    let started: AnyStarted | undefined
    const inSpan = <A, E>(step: string, effect: Effect.Effect<A, E>): Effect.Effect<A, E> =>
      hasSpans ? Effect.withSpan(effect, `${name} ${step}`, { captureStackTrace: false }) : effect
    const checked = Effect.flatMap(
      Effect.suspend(() => start(key, { close: Effect.sync(() => events.close()) })),
      (given) => (isStarted(given) ? Effect.succeed(given) : Effect.die(new TypeError(startedText(registry))))
    )
    const starting = Effect.onError(inSpan("start", checked), (cause) => Scope.close(scope, Exit.failCause(cause)))
    let fiber: Fiber.Fiber<unknown, unknown> = withoutContext(run<AnyStarted, unknown>, starting)
    fiber.addObserver((exit) => {
      if (Exit.isFailure(exit)) {
        const handling = { codecs, maxMessageSize, name, run }
        const reply = (call: Served): void => {
          run(sendExit(handling, call, exit)).addObserver(() =>
            call.refuse("unsendable", "it does not match the error schema")
          )
        }
        return events.onStartFailed(reply)
      }
      const own = (started = exit.value as AnyStarted)
      const handler: Handling["handler"] = (input, context) => own.handle(input, context)
      events.onStarted(acceptWith({ codecs, maxMessageSize, name, run, handler, hasSpans }))
    })
    return {
      stop: (reason) => {
        const stopping = Effect.suspend(() => started?.stop(reason) ?? Effect.void)
        fiber = withoutContext(
          run<unknown, unknown>,
          Effect.onExit(inSpan("stop", stopping), (exit) => Scope.close(scope, exit))
        )
        fiber.addObserver((exit) => events.onStopped(Exit.isFailure(exit) ? exit.cause : undefined))
      },
      abort: () => {
        fiber.interruptUnsafe()
        // A start can also succeed just too late.
        if (scope.state._tag !== "Closed") fiber.addObserver(() => run(Scope.close(scope, Exit.void)))
      }
    }
  }
