/**
 * This custom discovery is written as it would be in a package. Each node writes its address to a file in a shared
 * folder, and removes the file when it leaves.
 */
import * as Address from "@gc/core/Address"
import * as Discovery from "@gc/core/Discovery"
import * as Field from "@gc/core/Field"
import * as Peer from "@gc/core/Peer"
import * as Plugin from "@gc/core/Plugin"
import * as Effect from "effect/Effect"
import * as Layer from "effect/Layer"
import * as Stream from "effect/Stream"
import { mkdir, readdir, readFile, rename, rm, writeFile } from "node:fs/promises"
import { join } from "node:path"

const options = Field.struct({
  folder: Field.text({
    description: "The folder in which the nodes write their addresses.",
    expected: "the path of a folder"
  }),
  interval: Field.positiveDuration({
    description: "The interval between lookups.",
    otherwise: "the cluster's `refreshInterval`"
  })
})

type Options = Field.Given<typeof options.fields>

const make = ({ folder, interval }: Options): Discovery.Source =>
  Discovery.make({
    name: "shared-folder",
    looks: (context) => {
      const looks = Discovery.poll({ name: "shared-folder", lookup: () => look(folder), interval }).looks(context)
      return context.announce === false ? looks : Stream.unwrap(Effect.as(announced(folder, context), looks))
    }
  })

const look = Effect.fnUntraced(function* (folder: string) {
  const files = yield* attempt(() => readdir(folder))
  const addresses = yield* Effect.forEach(
    files.filter((file) => file.endsWith(".node")),
    (file) => attempt(() => readFile(join(folder, file), "utf8"))
  )
  return addresses.map((text) => Peer.fromAddress(Address.parseUnsafe(text)))
})

/** Writes this node's address atomically, and removes the file when the scope closes. */
const announced = (folder: string, { self }: Discovery.DiscoveryContext) => {
  const path = join(folder, `${self.instance}.node`)
  const write = attempt(async () => {
    await mkdir(folder, { recursive: true })
    await writeFile(`${path}.new`, self.addresses.slice(0, 1).map(Address.format).join(""))
    await rename(`${path}.new`, path)
  })
  return Effect.acquireRelease(Effect.mapError(write, broken), () => Effect.ignore(attempt(() => rm(path))))
}

const attempt = <A>(work: () => Promise<A>) =>
  Effect.tryPromise({ try: work, catch: (cause) => new Discovery.LookupFailed({ detail: String(cause), cause }) })

const broken = (reason: Discovery.LookupFailed) => new Discovery.DiscoveryError({ source: "shared-folder", reason })

export const layer = (options: Options): Layer.Layer<Discovery.Discovery> =>
  Layer.succeed(Discovery.Discovery, make(options))

/** Lets a configuration select this discovery: `{ "discovery": { "shared-folder": { "folder": "/run/orders" } } }` */
export const plugin = Plugin.discovery({
  key: "shared-folder",
  options,
  layer: ({ folder, interval }, { files }) => layer({ folder: files.resolve(folder), interval })
})
