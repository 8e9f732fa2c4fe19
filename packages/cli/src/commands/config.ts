import type { ConfigurationError } from "@gc/core/Configuration"
import * as Effect from "effect/Effect"
import * as Option from "effect/Option"
import * as Argument from "effect/cli/Argument"
import * as Command from "effect/cli/Command"
import { invalidConfiguration, nothingConfigured, placeOf, readPlace } from "../internal/context.ts"
import { type CliFailure, failure } from "../internal/failure.ts"
import { config as configFlag, json } from "../internal/flags.ts"
import { print, printJson } from "../internal/output.ts"

const check = Command.make("check", {
  file: Argument.File("file").pipe(
    Argument.withDescription(
      "The configuration file to check. Default: GC_CONFIG, or gc.json in the working directory"
    ),
    Argument.optional
  ),
  json
}).pipe(
  Command.withDescription(
    "Check a configuration without starting a node. Prints a summary of the node that it describes, or lists " +
      "everything that is wrong with it."
  ),
  Command.withShortDescription("Check a configuration"),
  Command.withExamples([
    {
      command: "gcluster config check gc.json",
      description: "List every invalid value, and exit with code 3 if there are any"
    },
    {
      command: "gcluster config check --json | jq .problems",
      description: "Print the problems as JSON, for use in a script"
    }
  ]),
  Command.withHandler(
    Effect.fnUntraced(function* (given) {
      const { linesOf, recordOf } = yield* Effect.promise(() => import("../internal/config/describe.ts"))
      const place = placeOf(given.file)
      const told = (error: ConfigurationError | CliFailure) =>
        Effect.gen(function* () {
          const cliFailure = error._tag === "CliFailure" ? error : invalidConfiguration(error)
          if (!given.json) return yield* cliFailure
          const problems =
            error._tag === "ConfigurationError" && error.reason._tag === "ValuesInvalid" ? error.reason.problems : []
          yield* printJson({ ok: false, message: error.message, problems })
          return yield* failure(cliFailure.kind, "")
        })
      const found = yield* readPlace(place).pipe(Effect.catch(told))
      if (Option.isNone(found)) return yield* told(nothingConfigured(place))
      if (given.json) return yield* printJson(recordOf(found.value))
      for (const line of linesOf(found.value)) yield* print(line)
    })
  )
)

const schema = Command.make("schema", { config: configFlag }).pipe(
  Command.withDescription(
    "Print the JSON Schema of the configuration file. The schema covers the options of all installed gc " +
      "packages, and of any other package that your file names."
  ),
  Command.withShortDescription("Print the JSON Schema of the configuration file"),
  Command.withExamples([
    {
      command: "gcluster config schema > gc.schema.json",
      description: 'Save the schema for your editor, then add "$schema": "./gc.schema.json" to your file'
    }
  ]),
  Command.withHandler(
    Effect.fnUntraced(function* (given) {
      const { jsonSchema } = yield* Effect.promise(() => import("@gc/core/Configuration"))
      const { allPlugins } = yield* Effect.promise(() => import("../internal/config/plugins.ts"))
      yield* print(JSON.stringify(jsonSchema(yield* allPlugins(placeOf(given.config))), null, 2))
    })
  )
)

const reference = Command.make("reference", { config: configFlag, json }).pipe(
  Command.withDescription(
    "List every key that you can use in the configuration file, including the keys of installed packages. Each " +
      "key is shown with its environment variable, its default and the values that it accepts."
  ),
  Command.withShortDescription("List every configuration key and its environment variable"),
  Command.withExamples([
    { command: "gcluster config reference", description: "List all keys" },
    {
      command: "gcluster config reference --json | jq -r .environment",
      description: "Print only the names of the environment variables"
    }
  ]),
  Command.withHandler(
    Effect.fnUntraced(function* (given) {
      const Configuration = yield* Effect.promise(() => import("@gc/core/Configuration"))
      const { allPlugins } = yield* Effect.promise(() => import("../internal/config/plugins.ts"))
      const { linesOf } = yield* Effect.promise(() => import("../internal/config/reference.ts"))
      for (const row of Configuration.reference(yield* allPlugins(placeOf(given.config)))) {
        if (given.json) yield* printJson(row)
        else for (const line of linesOf(row)) yield* print(line)
      }
    })
  )
)

export const config = Command.make("config").pipe(
  Command.withDescription("Check a configuration, or list the keys that you can use in one."),
  Command.withShortDescription("Check a configuration, or list the available keys"),
  Command.withExamples([{ command: "gcluster config check gc.json", description: "Check a configuration file" }]),
  Command.withSubcommands([check, schema, reference])
)
