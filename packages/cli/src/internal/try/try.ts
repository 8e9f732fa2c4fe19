/**
 * `gcluster try`: runs a node of the cluster `dev` on this machine, which others find by epmd.
 */
import * as Address from "@gc/core/Address"
import type { Service } from "@gc/core/Cluster"
import * as Configuration from "@gc/core/Configuration"
import * as NodeName from "@gc/core/NodeName"
import * as ConfigProvider from "effect/ConfigProvider"
import * as Effect from "effect/Effect"
import * as Option from "effect/Option"
import * as Result from "effect/Result"
import type * as Scope from "effect/Scope"
import { epmdPort } from "../epmdPort.ts"
import { type CliFailure, failure } from "../failure.ts"
import { recordOfStart } from "../events.ts"
import { note, paint, print, printJson } from "../output.ts"
import { importPackage, loadNamed } from "../plugins.ts"
import { printStep, runNode, type Step, withOwnDefaults } from "../run.ts"
import { converse } from "./chat.ts"
import { type EpmdPackage, freeName, isRegistered, type Names, namesInUse } from "./names.ts"

/** Another program registered the name after it was found to be free. */
class NameTaken {
  readonly _tag = "NameTaken"
}

/** The command that started this program, to repeat in the second terminal. */
const program = (): string => {
  const { npm_command: command, npm_lifecycle_event: script } = process.env
  if (script === "gcluster") return "npm run gcluster --"
  return command === "exec" ? "npx gcluster" : "gcluster"
}

/** The configuration of the node as environment variables. The cookie is that of the environment, if it has one. */
const variablesOf = (name: string): Readonly<Record<string, string>> => {
  const { GC_COOKIE: cookie, GC_COOKIE_FILE: cookieFile } = process.env
  return {
    GC_CLUSTER: "dev",
    GC_NODE_NAME: `${name}@127.0.0.1`,
    GC_TRANSPORT_TCP: '{ "host": "127.0.0.1", "port": 0 }',
    GC_DISCOVERY_EPMD: "{}",
    ...(cookie && { GC_COOKIE: cookie }),
    ...(cookieFile && { GC_COOKIE_FILE: cookieFile })
  }
}

const nameInUse = (name: string): CliFailure =>
  failure(
    "failed",
    `another gc or Erlang node on this machine already uses the name ${name}; choose a different name with ` +
      `${program()} try NAME`
  )

const announce = (cluster: Service, json: boolean): Effect.Effect<void> => {
  const { addresses, cluster: dev, name } = cluster.self
  if (json) return printJson(recordOfStart(cluster.self))
  return Effect.andThen(
    print(`${paint.bold(name)} has joined the cluster "${dev}" at ${addresses.map(Address.format).join(" ")}`),
    note(
      `Run this in a second terminal: ${program()} try\nWhatever you type in one terminal appears in the ` +
        "other. Type /who to list the members, or /help for all commands. Press Ctrl-C or Ctrl-D to leave."
    )
  )
}

const farewell = (step: Step, name: string): Effect.Effect<void> =>
  step === "left" ? print(`${paint.bold(name)} has left`) : Effect.void

/** Runs a node with this name, or the first free one, until stdin ends or the program is asked to end. */
export const runTry = Effect.fnUntraced(function* (
  wanted: Option.Option<string>,
  json: boolean
): Effect.fn.Return<void, CliFailure, Scope.Scope> {
  const places = { file: process.cwd(), working: process.cwd() }
  const plugins = yield* loadNamed({ discovery: [{ key: "epmd" }], transport: [{ key: "tcp" }], resolver: [] }, places)
  const epmd = (yield* importPackage("@gc/discovery-epmd", places)) as unknown as EpmdPackage
  const port = epmdPort()
  const names: Names = Effect.suspend(() => epmd.unstableNames("127.0.0.1", { port }))
  const used = namesInUse(names, epmd.ensureDaemon({ port }))

  const run = (name: string) =>
    Effect.gen(function* () {
      const provider = ConfigProvider.fromEnv({ env: { ...variablesOf(name) } })
      const configuration = yield* Configuration.read(undefined, plugins).pipe(
        Effect.provideService(ConfigProvider.ConfigProvider, provider),
        Effect.flatMap(Effect.fromOption),
        Effect.mapError((error) => failure("configuration", error.message))
      )
      yield* runNode<CliFailure | NameTaken>(Configuration.layer(withOwnDefaults(configuration)), {
        report: (step, cluster) => {
          if (step !== "started") return json ? printStep(true)(step, cluster) : farewell(step, cluster.self.name)
          const bound = cluster.self.addresses[0]?.port ?? 0
          return Effect.flatMap(isRegistered(name, bound, names), (isOurs): Effect.Effect<void, NameTaken> =>
            isOurs ? announce(cluster, json) : Effect.fail(new NameTaken())
          )
        },
        work: (cluster) => Effect.mapError(converse(cluster, json), (error) => failure("failed", error.message))
      })
    })

  if (Option.isSome(wanted)) {
    const name = wanted.value
    if (Result.isFailure(NodeName.parse(`${name}@127.0.0.1`))) {
      return yield* failure(
        "usage",
        `"${name}" is not a valid node name: expected letters, digits, "_" or "-", such as "a"`
      )
    }
    if ((yield* used).has(name)) return yield* nameInUse(name)
    return yield* Effect.catchTag(run(name), "NameTaken", () => nameInUse(name))
  }
  const first: Effect.Effect<void, CliFailure | NameTaken, Scope.Scope> = Effect.flatMap(used, (all) =>
    run(freeName(all))
  )
  yield* first.pipe(
    Effect.retry({ while: (error) => error._tag === "NameTaken", times: 30 }),
    Effect.catchTag("NameTaken", () =>
      failure(
        "failed",
        `other programs registered every name that gcluster tried; choose a name yourself with ${program()} try ` +
          "NAME"
      )
    )
  )
}, Effect.scoped)
