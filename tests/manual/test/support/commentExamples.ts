import { globSync, readFileSync } from "node:fs"
import { basename, join } from "node:path"
import { root } from "@gc/harness/markdown"

const namespaces = (names: ReadonlyArray<string>, folder: string) =>
  names.map((name) => [name, `import * as ${name} from "${folder}/${name}"`] as const)

const all = (name: string, from: string) => [name, `import * as ${name} from "${from}"`] as const
const one = (name: string, from: string) => [name, `import { ${name} } from "${from}"`] as const

const core = globSync("packages/core/src/*/*.ts", { cwd: root })
  .map((file) => basename(file, ".ts"))
  .filter((name) => name !== "index")

/** The declarations of names in examples that omit their imports. Later ones may use earlier ones. */
const meanings = [
  // Names of the reader.
  ["address", "declare const address: Address.Address"],
  ["assert", `import { assert } from "@effect/vitest"`],
  ["plugin", "declare const plugin: Plugin.DiscoveryPlugin"],
  ["readRegistry", "declare const readRegistry: Effect.Effect<ReadonlyArray<string>>"],
  ["layer", "declare const layer: (options: { readonly url: string }) => Layer.Layer<Discovery.Discovery>"],
  ["Registry", "declare const Registry: { readonly plugin: Plugin.DiscoveryPlugin }"],
  ["createServer", `import { createServer } from "node:http"`],
  // Packages of gc and modules of Effect.
  one("TestNodes", "@gc/testkit"),
  all("Dns", "@gc/discovery-dns"),
  all("Epmd", "@gc/discovery-epmd"),
  all("Gossip", "@gc/discovery-gossip"),
  all("Static", "@gc/discovery-static"),
  all("Postgres", "@gc/discovery-postgres"),
  all("Redis", "@gc/discovery-redis"),
  all("PgClient", "@effect/sql-pg/PgClient"),
  all("PgMigrator", "@effect/sql-pg/PgMigrator"),
  all("Tcp", "@gc/transport-tcp"),
  all("Ws", "@gc/transport-ws"),
  all("LivePage", "@gc/ui"),
  all("ClusterRpc", "@gc/rpc"),
  all("Procedures", "@gc/rpc/Procedures"),
  all("EffectCluster", "@gc/effect-cluster"),
  all("SqliteClient", "@effect/sql-sqlite-node/SqliteClient"),
  all("Entity", "effect/cluster/Entity"),
  all("Rpc", "effect/rpc/Rpc"),
  all("RpcGroup", "effect/rpc/RpcGroup"),
  one("SimulatedNetwork", "@gc/testkit"),
  one("TestConfiguration", "@gc/testkit"),
  ...namespaces(core, "@gc/core"),
  ...namespaces(["Config", "Effect", "Layer", "Schedule", "Schema", "Stream"], "effect")
] as const

/** Wraps statements with `yield*` into an Effect program. */
const wrapped = (code: string) =>
  /^(const [\w{}, ]+ = )?yield\*/m.test(code) ? `export const example = Effect.gen(function* () {\n${code}\n})\n` : code

/** Adds the imports to an example that has none. */
const complete = (example: string) =>
  /^import /m.test(example)
    ? example
    : meanings.reduce(
        (code, [name, line]) => {
          const isUsed = new RegExp(String.raw`(?<![\w."'/@-]|const )${name}\b(?!["':])`).test(code)
          return isUsed ? `${line}\n${code}` : code
        },
        `${wrapped(example)}\nexport {}\n`
      )

/** The TypeScript examples in the comments of packages, with imports. Their names contain the paths of the files. */
export const commentExamples = globSync("packages/*/src/**/*.ts", { cwd: root }).flatMap((file) =>
  Array.from(
    readFileSync(join(root, file), "utf8").matchAll(/^ *\* ```ts\n(.*?)^ *\* ```$/gms),
    ([, comment = ""], index) => ({
      name: `${file.replaceAll(/[^A-Za-z0-9-]+/g, "_")}_${index + 1}.ts`,
      code: complete(comment.replaceAll(/^ *\* ?/gm, ""))
    })
  )
)

/** Declarations of the external packages in the examples. */
export const externalPackages = `
declare module "gc-discovery-list" {
  export const layer: (peers: ReadonlyArray<import("@gc/core/Peer").Peer>) =>
    import("effect/Layer").Layer<import("@gc/core/Discovery").Discovery>
}
declare module "gc-transport-pigeon" {
  export const layer: (options: { readonly host: string; readonly port: number }) =>
    import("effect/Layer").Layer<import("@gc/core/Transport").Transport>
}
`
