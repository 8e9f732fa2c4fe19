import * as Configuration from "@gc/core/Configuration"
import * as Discovery from "@gc/core/Discovery"
import * as Field from "@gc/core/Field"
import * as Plugin from "@gc/core/Plugin"
import { Transport } from "@gc/core/Transport"
import * as ConfigProvider from "effect/ConfigProvider"
import * as Effect from "effect/Effect"
import * as Layer from "effect/Layer"
import * as Option from "effect/Option"
import * as Result from "effect/Result"
import { chmodSync, mkdtempSync, rmSync, writeFileSync } from "node:fs"
import { tmpdir } from "node:os"
import { join } from "node:path"

export const nobody = Layer.succeed(Discovery.Discovery, Discovery.empty)

export const nowhere = Layer.succeed(Transport, {
  name: "none",
  protocols: ["tcp"],
  listen: () => Effect.succeed({ addresses: [], accept: Effect.never }),
  dial: () => Effect.never
})

const node = Field.text({
  description: "A node.",
  expected: "a node such as b@rosa:4371",
  read: (text) => (/[@:]/.test(text) ? Result.succeed(text) : Result.fail("it has neither name nor port"))
})

export const listPlugin = Plugin.discovery({
  key: "static",
  options: Field.struct({
    nodes: Field.list(node, { description: "The nodes.", expected: "a list of nodes" }),
    protocol: Field.text({ description: "Of entries without one.", default: "tcp" })
  }),
  layer: () => nobody
})

/** A third-party plugin with every kind of option. */
export const registryPlugin = Plugin.discovery({
  key: "registry",
  options: Field.struct(
    {
      url: Field.text({ description: "Where it is.", expected: "a URL" }),
      token: Field.secret({ description: "The token for queries.", otherwise: undefined }),
      port: Field.port({ description: "Its port.", default: 8500 }),
      every: Field.duration({ description: "How often it is asked.", default: "5 seconds" }),
      tags: Field.oneOrMore(Field.text({ description: "A tag." }), {
        description: "Tags.",
        expected: "a tag, or a list of them",
        otherwise: undefined
      }),
      strict: Field.flag({ description: "All tags.", default: false }),
      login: Field.object(
        Field.struct({
          user: Field.text({ description: "The user." }),
          word: Field.secret({ description: "Password." })
        }),
        { description: "The login.", expected: "an object with user, word", otherwise: undefined }
      )
    },
    ({ strict, tags }) => (strict && tags === undefined ? [{ key: "tags", expected: "tags where strict is true" }] : [])
  ),
  layer: () => nobody
})

export const tcpPlugin = Plugin.transport({
  key: "tcp",
  options: Field.struct({
    host: Field.text({ description: "The address to bind.", expected: "a host", otherwise: undefined }),
    port: Field.bindPort({ description: "The port to bind.", default: 4370 }),
    advertise: Field.text({ description: "What others dial.", expected: "a host or host:port", otherwise: undefined })
  }),
  layer: () => nowhere
})

const mapperPlugin = Plugin.resolver({
  key: "mapper",
  options: Field.struct({ port: Field.port({ description: "Its port.", default: 4369 }) }),
  layer: () => Layer.empty
})

export const plugins: Plugin.Plugins = {
  discovery: [listPlugin, registryPlugin],
  transport: [tcpPlugin],
  resolver: [mapperPlugin]
}

export const secretText = "a-secret-that-nobody-may-see"

/** A folder that is removed when the scope closes. */
export const folder = Effect.acquireRelease(
  Effect.sync(() => mkdtempSync(join(tmpdir(), "gc-configuration-"))),
  (path) => Effect.sync(() => rmSync(path, { recursive: true, force: true }))
)

export const file = (path: string, content: string | Uint8Array, mode = 0o600): string => {
  writeFileSync(path, content)
  chmodSync(path, mode)
  return path
}

export type Environment = Readonly<Record<string, string>>

export const inEnvironment =
  (env: Environment) =>
  <A, E, R>(effect: Effect.Effect<A, E, R>): Effect.Effect<A, E, R> =>
    Effect.provideService(effect, ConfigProvider.ConfigProvider, ConfigProvider.fromEnv({ env }))

/** Reads a file with this content, or none for `undefined`, and environment variables. */
export const read = Effect.fnUntraced(function* (
  content: string | Uint8Array | undefined,
  settings: { readonly env?: Environment; readonly mode?: number; readonly plugins?: Plugin.Plugins } = {}
) {
  const path = content === undefined ? undefined : file(join(yield* folder, "gc.json"), content, settings.mode)
  return yield* Configuration.read(path, settings.plugins ?? plugins).pipe(inEnvironment(settings.env ?? {}))
})

export const readSome = (...given: Parameters<typeof read>) =>
  Effect.map(read(...given), (found) => Option.getOrThrowWith(found, () => new Error("nothing is configured")))

/** The wrong options as `key is value: expected …`. */
export const problems = (...given: Parameters<typeof read>) =>
  Effect.map(Effect.flip(read(...given)), ({ message, reason }) => {
    if (reason._tag !== "ValuesInvalid") throw new Error(message)
    return reason.problems.map(({ expected, key, value }) => `${key} is ${value}: expected ${expected}`)
  })

export const minimal = { cluster: "orders", cookie: "sixteen or more characters" }
