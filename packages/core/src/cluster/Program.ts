/**
 * Runs your app until it finishes or receives a signal, and makes sure that its node leaves the cluster.
 *
 * @since 0.1.0
 */
import * as Cause from "effect/Cause"
import * as Context from "effect/Context"
import * as Effect from "effect/Effect"
import * as Exit from "effect/Exit"
import * as Layer from "effect/Layer"
import * as Option from "effect/Option"
import * as Runtime from "effect/Runtime"
import type * as Scope from "effect/Scope"
import * as Field from "../options/Field.ts"
import { optional } from "../options/internal/codeFields.ts"
import { fallbackCount, handlerCount } from "../os/internal/signalListeners.ts"
import * as LocalMachine from "../os/internal/localMachine.ts"
import { type Signal, signals, stopOnce, stopSignals } from "../os/internal/stopSignals.ts"
import { isError } from "../safeguards/internal/foreign.ts"
import { expectOptions } from "./internal/options/optionInvalid.ts"
import { stopNodes } from "./internal/shutdown/signals.ts"

const described = Field.struct({
  logger: optional<Layer.Layer<never>>(
    "The layer that sets the program's logger.",
    "a layer, such as that of Logger.layer",
    (given) => Layer.isLayer(given) || Context.isContext(given) || Array.isArray(given)
  )
})

/** The milliseconds for which open handles may delay the end of the process. */
const exitDelay = 1_000

const runMain = Runtime.makeRunMain(({ fiber, teardown }) => {
  let isSignalled = false
  const stop = stopOnce(() => {
    isSignalled = true
    Effect.runFork(stopNodes()).addObserver(() => fiber.interruptUnsafe())
  })
  const unlessHandled = (signal: Signal): void =>
    handlerCount(signal) - fallbackCount(signal) > 1 ? void process.off(signal, unlessHandled) : stop(signal)
  for (const signal of stopSignals) {
    if (signals[signal] === "stop") process.on(signal, stop)
    else process.prependListener(signal, unlessHandled)
  }
  fiber.addObserver((exit) =>
    teardown(exit, (code) => {
      process.exitCode = isSignalled && Exit.hasInterrupts(exit) ? 0 : code
      // Force an exit only if open handles keep the process alive. Node normally exits by itself once all output is
      // written.
      setTimeout(() => process.exit(), exitDelay).unref()
    })
  )
})

/** The message of an error, and that of its innermost cause: database clients, for one, put the reason there. */
const errorMessage = (error: Error): string => {
  let innermost = error.message
  for (let cause = error.cause; isError(cause); cause = cause.cause) innermost = cause.message || innermost
  return error.message.includes(innermost) ? error.message : `${error.message}: ${innermost}`
}

/** The messages of errors. A defect adds its stack, and the shortage of this machine that caused it. */
const failureMessage = (cause: Cause.Cause<unknown>): string => {
  const messages = Cause.hasDies(cause)
    ? [...Option.toArray(LocalMachine.shortage(Cause.squash(cause))), Cause.pretty(cause)]
    : Cause.prettyErrors(cause).map(errorMessage)
  return messages.join("\n")
}

/** Keeps the program running when stdout or stderr fails, because its reader is gone or the disk is full. Node would end it. */
const surviveOutputErrors = (): void => {
  process.stderr.on("error", () => {})
  let isReported = false
  process.stdout.on("error", (error) => {
    if (isReported) return
    isReported = true
    const reason = Option.getOrElse(LocalMachine.shortage(error), () => error.message)
    process.stderr.write(`cannot write to stdout: ${reason}; the app keeps running without that output\n`)
  })
}

/** The services that a program still needs; `Program.run` provides the `Scope`. `any` counts as none. */
type Missing<R> = 0 extends 1 & R ? never : Exclude<R, Scope.Scope>

/** Accepts a program in a generic function, where TypeScript knows `R` only by its bound, `Scope`. */
interface AtMostScope<A, E> {
  readonly [Effect.TypeId]: Effect.Variance<A, E, Scope.Scope>
}

/** A type that no program matches. It makes TypeScript's error name the services for which a layer is missing. */
interface MissingLayers<Services> extends Effect.Effect<unknown, unknown, unknown> {
  readonly "provide a layer for": Services
}

/**
 * Runs an effect as the main program of the process, and exits when the effect finishes.
 *
 * **Details**
 *
 * - SIGINT (Ctrl-C) and SIGTERM interrupt the effect, so that your node leaves the cluster, and the process then exits
 *   with code 0. So does SIGHUP, unless your app has its own handler for it. This also works when the process is PID 1
 *   in a container. On Windows, Ctrl-Break (SIGBREAK) acts like Ctrl-C.
 * - Before that, the fibers that read a channel or a subscription get up to `drainTimeout` to finish their messages.
 * - A second signal exits immediately. The exit code is then 128 plus the number of the signal.
 * - SIGUSR2, which nodemon restarts with, ends the process within 200 ms and runs no finalizers, unless your app has its own
 *   handler for it. The other members still see your node leave.
 * - If the effect fails, for example because a port is in use, the error's message is logged and the process exits with
 *   code 1.
 * - The process keeps running if it can't write to stdout, for example because the disk is full or a pipe was closed.
 *   The problem is reported once, on stderr.
 * - `logger` is used for your app's logs and for its failure. The default is Effect's logger for terminals. For JSON
 *   logs, pass `Logger.layer([Logger.consoleJson])`.
 * - The effect gets a `Scope`. To run a layer, such as a server, pass `Layer.launch(AppLive)`.
 * - If you forget to provide a layer, the TypeScript error names the missing service, as in `MissingLayers<Transport>`.
 *
 * You can use `NodeRuntime.runMain` from `@effect/platform-node` instead. It differs in that it also logs a stack
 * trace, exits with code 130 after a signal, and leaves errors of stdout and stderr to you. It also interrupts your
 * own fibers immediately, so read channels and topics with `layerHandler`, which finishes its messages with either.
 *
 * **Example** (Running just a node)
 *
 * ```ts
 * const ClusterLive = Cluster.layer({ cluster: "orders" }).pipe(Layer.provide([Static.layer([]), Tcp.layer()]))
 *
 * Program.run(Layer.launch(ClusterLive))
 * ```
 *
 * @category running
 * @since 0.1.0
 */
export const run = <A, E, R = Scope.Scope>(
  program: Effect.Effect<A, E, R> &
    ([Missing<R>] extends [never] ? unknown : AtMostScope<A, E> | MissingLayers<Missing<R>>),
  options: { readonly logger?: Layer.Layer<never> | undefined } = {}
): void => {
  if (!Effect.isEffect(program)) {
    throw new TypeError(
      "Program.run expects an effect; wrap a layer in Layer.launch, or call the function that returns your effect"
    )
  }
  const { logger } = expectOptions(described, options)
  surviveOutputErrors()
  runMain(
    Effect.scoped(program as Effect.Effect<A, E, Scope.Scope>).pipe(
      Effect.tapCause((cause) =>
        Cause.hasInterruptsOnly(cause) ? Effect.void : Effect.logFatal(failureMessage(cause))
      ),
      Effect.provide(logger ?? Layer.empty)
    ),
    { disableErrorReporting: true }
  )
}
