import * as Effect from "effect/Effect"
import * as Option from "effect/Option"
import * as References from "effect/References"
import * as Argument from "effect/cli/Argument"
import * as Command from "effect/cli/Command"
import * as GlobalFlag from "effect/cli/GlobalFlag"
import { json } from "../internal/flags.ts"

export const tryIt = Command.make("try", {
  name: Argument.String("name").pipe(
    Argument.withDescription("The name of the node. Default: the first of a, b, c … that isn't in use on this machine"),
    Argument.optional
  ),
  json
}).pipe(
  Command.withDescription(
    "Try out a cluster by running this command in two terminals. Whatever you type in one terminal appears in " +
      "the other. The nodes only run on this machine, and find each other through epmd. The cluster is called " +
      '"dev", and its cookie is stored in ~/.gc.cookie, which is created on the first run.'
  ),
  Command.withShortDescription("Try out a cluster in two terminals"),
  Command.withExamples([
    { command: "gcluster try", description: "Start a node; run this in two or more terminals" },
    { command: "gcluster try web-1", description: "Start a node called web-1" },
    { command: "echo hello | gcluster try", description: 'Wait for another node, send it "hello", then leave' }
  ]),
  Command.withHandler(
    Effect.fnUntraced(function* (given) {
      const { runTry } = yield* Effect.promise(() => import("../internal/try/try.ts"))
      const level = yield* GlobalFlag.LogLevel
      yield* Effect.provideService(
        runTry(given.name, given.json),
        References.MinimumLogLevel,
        Option.getOrElse(level, () => "Warn" as const)
      )
    })
  )
)
