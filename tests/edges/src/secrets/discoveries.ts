/** The secrets of discoveries. Each server rejects the node, so that the node logs an error that could contain the secret. */
import { Configuration, Discovery, Plugin } from "@gc/core"
import * as Gossip from "@gc/discovery-gossip"
import * as Redis from "@gc/discovery-redis"
import { eventually } from "@gc/harness/until"
import { Context, Effect, Layer, Option, Redacted } from "effect"
import { createServer } from "node:net"
import { local, makeNode, own, plugins, type Reader, readers, secondArgument } from "./nodes.ts"
import { cookie, password, type Scene } from "./scene.ts"
import type { Probe, SetUp, Untyped } from "./setUp.ts"

const answering = (scene: Scene, answer: string): Promise<string> =>
  scene.listen(createServer((socket) => socket.on("error", () => {}).once("data", () => socket.end(answer))))

/** Starts a server that answers as Redis does if `AUTH` is disabled, and returns its URL. */
const redis = async (scene: Scene, name: string): Promise<string> => {
  const answer = `-ERR ${name}: unknown command 'AUTH', with args beginning with: '${password}' \r\n`
  return `redis://:${password}@${await answering(scene, answer)}`
}

/** Starts a server that answers with an ErrorResponse of PostgreSQL, and returns its URL. */
const postgres = async (scene: Scene, name: string): Promise<string> => {
  const fields = `SFATAL\0C28P01\0M${name}\0\0`
  const answer = `E\0\0\0${String.fromCharCode(fields.length + 4)}${fields}`
  return `postgres://app:${password}@${await answering(scene, answer)}/orders?sslmode=disable`
}

const token = `${password}==`

const cloud = {
  kind: "discovery",
  key: "cloud",
  plain: 2,
  announces: false,
  options: { token: { type: "secret", description: "The token of the API.", otherwise: "none" } },
  open: (given: Untyped) => ({
    list: async () => {
      throw new Error(`${given.token === token ? "right" : "wrong"}-server/?token=${encodeURIComponent(given.token)}`)
    }
  })
} as const satisfies Discovery.ListPlugin

/** The secret is in force if the error comes from the right server. That error doesn't count as a warning about an option. */
const probeIn = async (scene: Scene): Promise<Probe> => {
  const isAnswer = (text: string): boolean => /(right|wrong)-server/.test(text)
  await eventually(() => scene.warnings.length > 0)
  scene.warnings = scene.warnings.filter((text) => !isAnswer(text))
  return async () => scene.output.some((text) => text.includes("right-server"))
}

/** The variables that name another server, which a node uses if it loses its `url`. */
const otherServers = async (scene: Scene) => ({
  REDIS_URL: await redis(scene, "wrong-server"),
  DATABASE_URL: await postgres(scene, "wrong-server")
})

const secrets = {
  redis: { option: "url", make: (scene: Scene) => redis(scene, "right-server") },
  postgres: { option: "url", make: (scene: Scene) => postgres(scene, "right-server") },
  cloud: { option: "token", make: async () => token }
}
type Key = keyof typeof secrets

const asLayer = (
  key: Key,
  layer: (options: Untyped) => Layer.Layer<Discovery.Discovery, Discovery.DiscoveryError>
): SetUp => ({
  options: async (scene) => ({
    env: await otherServers(scene),
    [key]: { [secrets[key].option]: Redacted.make(await secrets[key].make(scene)) }
  }),
  paths: [key, `${key}.${secrets[key].option}`],
  start: async (scene, options) => {
    const source = Context.get(await scene.run(Layer.build(layer(options[key]))), Discovery.Discovery)
    await scene.run(makeNode("tcp", { ...own, cookie }, local, source))
    return probeIn(scene)
  }
})

export const asEntry = (reader: Reader, key: Key): SetUp => ({
  options: async (scene) => ({
    env: await otherServers(scene),
    [key]: { [secrets[key].option]: await secrets[key].make(scene) }
  }),
  paths: [key, `${key}.${secrets[key].option}`],
  start: async (scene, options) => {
    await readers[reader](scene, {
      configuration: { ...own, cookie, transport: { tcp: local }, discovery: { [key]: options[key] } },
      second: { ...secondArgument(scene), plugins: [cloud] },
      plugins: { ...plugins, discovery: [...plugins.discovery, Plugin.registry(cloud)] }
    })
    return probeIn(scene)
  }
})

/** Gossip is never run, because it would send multicast. Only the correct options therefore count as being in force. */
const gossip = (secret: unknown, read: (options: Untyped) => Effect.Effect<unknown, Error>): SetUp => {
  const correct = { format: "libcluster", insecure: true, secret, multicastIf: "lo", multicastTtl: 0 }
  return {
    options: () => ({ gossip: correct }),
    paths: ["gossip", ...Object.keys(correct).map((key) => `gossip.${key}`)],
    start: async (scene, options) => {
      await scene.run(read(options.gossip))
      return async () => options.gossip === correct
    }
  }
}

export const discoverySetUps: Readonly<Record<string, SetUp>> = {
  "Redis.layer": asLayer("redis", Redis.layer),
  "a plugin as a layer": asLayer("cloud", (options) => Discovery.layerRegistry(cloud, options)),
  ...Object.fromEntries(
    (Object.keys(readers) as Array<Reader>).flatMap((reader) =>
      (Object.keys(secrets) as Array<Key>).map((key) => [`${reader} with the ${key} discovery`, asEntry(reader, key)])
    )
  ),
  "Gossip.make": gossip(Redacted.make(password), Gossip.make),
  "a configuration with gossip": gossip(password, (options) =>
    Effect.flatMap(Configuration.read({ ...own, discovery: { gossip: options } }, plugins), (found) =>
      Effect.forEach(Option.getOrThrow(found).warnings, (warning) => Effect.logWarning(warning))
    )
  )
}
