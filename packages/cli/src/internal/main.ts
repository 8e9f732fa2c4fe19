import * as Machine from "@gc/core/unstable/Machine"
import * as Cause from "effect/Cause"
import * as EffectConsole from "effect/Console"
import * as Effect from "effect/Effect"
import * as Exit from "effect/Exit"
import * as Fiber from "effect/Fiber"
import * as Layer from "effect/Layer"
import * as Logger from "effect/Logger"
import * as Option from "effect/Option"
import * as CliConfig from "effect/cli/CliConfig"
import * as CliError from "effect/cli/CliError"
import * as CliOutput from "effect/cli/CliOutput"
import * as Command from "effect/cli/Command"
import * as GlobalFlag from "effect/cli/GlobalFlag"
import { Console } from "node:console"
import { format } from "node:util"
import { gcluster } from "../commands/gcluster.ts"
import { CliFailure, exitCodes } from "./failure.ts"
import { colours, printableLines } from "./output.ts"
import * as services from "./services.ts"
import { exitCodeOf, isUnwritable, type Reason, watchStops } from "./stopping.ts"

/** The timeout for writing the last lines, in milliseconds. */
const flushTimeout = 1_000

const complain = (text: string): void => void (process.stderr.writable && process.stderr.write(`${text}\n`))

const formatter = CliOutput.defaultFormatter({ colors: colours, inheritedFlags: "none", globalFlags: "summary" })

const write = (text: string) => Effect.sync(() => void process.stdout.write(`${text}\n`))

/** Prints wrong usage to stderr, with a reference to the help instead of its whole text. */
const presenter: CliOutput.Presenter = {
  present: (event) => {
    switch (event._tag) {
      case "Help":
        return write(formatter.formatHelpDoc(event.helpDoc))
      case "Version":
        return write(`${event.name} ${event.version}`)
      case "InvalidInvocation":
        return Effect.sync(() => {
          for (const error of event.errors) complain(`gcluster: ${formatter.formatCliError(error)}`)
          complain(`Usage: ${event.helpDoc.usage}\nRun "${event.commandPath.join(" ")} --help" for more information.`)
        })
    }
  }
}

/**
 * A console for the loggers, which both write with `error`. It escapes control characters, because a log line can quote
 * another node, and must not be able to rewrite the terminal.
 */
const escapingConsole: EffectConsole.Console = Object.assign(Object.create(console) as EffectConsole.Console, {
  error: (...parts: ReadonlyArray<unknown>) => complain(printableLines(format(...parts)))
})

const environment = Layer.mergeAll(
  services.layer,
  Layer.succeed(EffectConsole.Console, escapingConsole),
  CliConfig.layer({
    builtIns: [GlobalFlag.Help, GlobalFlag.Version, GlobalFlag.Completions, GlobalFlag.LogLevel]
  }),
  CliOutput.layer(formatter),
  CliOutput.layerPresenter(presenter),
  // If stderr is not a terminal, each entry is one line.
  process.stderr.isTTY
    ? Layer.succeed(Logger.LogToStderr, true)
    : Logger.layer([Logger.withConsoleError(Logger.formatLogFmt)])
)

/** The explanation of a failed system call; `undefined` for any other error. */
const systemError = (error: unknown): string | undefined =>
  error instanceof Error && "syscall" in error
    ? Option.getOrElse(Machine.shortage(error), () => `a system call failed: ${error.message}`)
    : undefined

const codeOfFailure = (cause: Cause.Cause<unknown>): number => {
  const error = Cause.squash(cause)
  if (error instanceof CliFailure) {
    if (error.message !== "") complain(`gcluster: ${printableLines(error.message)}`)
    return error.exitCode
  }
  if (CliError.isCliError(error)) {
    return error._tag === "ShowHelp" && error.errors.length === 0 ? 0 : exitCodes.usage
  }
  const explained = systemError(error)
  if (explained === undefined)
    complain(`gcluster: an unexpected error occurred; this is a bug, so please report it:\n${Cause.pretty(cause)}`)
  else complain(`gcluster: ${printableLines(explained)}`)
  return exitCodes.failed
}

const flush = (stream: NodeJS.WriteStream): Promise<void> =>
  new Promise((done) => {
    if (stream.writable) stream.write("", () => done())
    else done()
    setTimeout(done, flushTimeout)
  })

/** Redirects the console to stderr, so that the logs of plugins do not mix with the result on stdout. */
const redirectConsole = (): void => {
  const { debug, dir, info, log, table } = new Console(process.stderr)
  Object.assign(console, { debug, dir, info, log, table })
}

/** Runs the command of these arguments, and ends the process with its exit code. */
export const main = (args: ReadonlyArray<string>, version: string): void => {
  let interruptedBy: Reason | undefined
  // effect/cli prints completions with the console.
  if (!args.some((arg) => arg.startsWith("--completions"))) redirectConsole()
  // Without this timer, Node would exit with 0 while a command waits for something that keeps no handle open.
  setInterval(() => {}, 2 ** 30)
  const fiber = Effect.runFork(Command.runWith(gcluster, { version })(args).pipe(Effect.provide(environment)))
  watchStops((why) => {
    interruptedBy = why
    Effect.runFork(Fiber.interrupt(fiber))
  })
  fiber.addObserver((exit) => {
    const code =
      interruptedBy !== undefined ? exitCodeOf(interruptedBy) : Exit.isSuccess(exit) ? 0 : codeOfFailure(exit.cause)
    void Promise.all([flush(process.stdout), flush(process.stderr)]).then(() =>
      // If writing the last lines has failed, the error only arrives after their callbacks, so wait for it.
      setImmediate(() => process.exit(isUnwritable() ? exitCodes.failed : code))
    )
  })
}
