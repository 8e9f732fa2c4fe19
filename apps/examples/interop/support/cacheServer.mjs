/** A server that caches the versions in a table of PostgreSQL, and takes orders over IPC. Its argument is JSON. */
import * as ClusterCache from "@gc/cache"
import { Address, Cluster, Peer } from "@gc/core"
import * as Static from "@gc/discovery-static"
import { join } from "@gc/node"
import * as Tcp from "@gc/transport-tcp"
import { Context, Effect, Layer, ManagedRuntime } from "effect"
import pg from "pg"

const { api, ports, url } = JSON.parse(process.argv[2])
const shared = { cluster: "shop", cookie: `hex:${"5a".repeat(32)}` }
const tcp = { host: "127.0.0.1", port: 0 }
const pool = new pg.Pool({ connectionString: url })

const counts = { lookups: 0, peak: 0, peakOfKey: 0 }
const running = []

const query = async (key) => {
  running.push(key)
  counts.lookups++
  counts.peak = Math.max(counts.peak, running.length)
  counts.peakOfKey = Math.max(counts.peakOfKey, running.filter((each) => each === key).length)
  try {
    return (await pool.query("SELECT version FROM versions WHERE key = $1", [key])).rows[0].version
  } finally {
    running.splice(running.indexOf(key), 1)
  }
}

const update = async (key) =>
  (await pool.query("UPDATE versions SET version = version + 1 WHERE key = $1 RETURNING version", [key])).rows[0]
    .version

const withPlainNode = async () => {
  const nodes = ports.map((port) => `127.0.0.1:${port}`)
  const cluster = await join({ ...shared, transport: { tcp }, discovery: { static: { nodes } } })
  const cache = await cluster.cache("versions", { lookup: query, maxAge: "1 hour" })
  return {
    port: Number(/\d+$/.exec(cluster.members.find(({ self }) => self).addresses[0])[0]),
    members: () => cluster.members,
    get: (key) => cache.get(key),
    change: (key) => cache.change(key, () => update(key)),
    leave: () => cluster.leave()
  }
}

const withEffect = async () => {
  const lookup = (key) => Effect.promise(() => query(key))
  const Versions = ClusterCache.Service()("Versions", { name: "versions", lookup, maxAge: "1 hour" })
  const peers = ports.map((port) => Peer.fromAddress(Address.make("tcp", tcp.host, port)))
  const ClusterLive = Layer.provide(Cluster.layer(shared), [Static.layer(peers), Tcp.layer(tcp)])
  const runtime = ManagedRuntime.make(Layer.provideMerge(Versions.layer, ClusterLive))
  const services = await runtime.runPromise(Effect.context())
  const [cluster, cache] = [Context.get(services, Cluster.Cluster), Context.get(services, Versions)]
  return {
    port: cluster.self.addresses[0].port,
    members: () => Effect.runSync(cluster.members),
    get: (key) => Effect.runPromise(cache.get(key)),
    change: (key) =>
      Effect.runPromise(
        cache.change(
          key,
          Effect.promise(() => update(key))
        )
      ),
    leave: () => runtime.dispose()
  }
}

const starting = api === "effect" ? withEffect() : withPlainNode()

const orders = {
  state: (server) => ({ port: server.port, members: server.members().length, ...counts }),
  read: (server, { keys }) => Promise.all(keys.map(server.get)),
  write: (server, { key }) => server.change(key),
  leave: (server) => server.leave().then(() => process.exit(0))
}

process.on("message", async (message) =>
  process.send({ id: message.id, answer: await orders[message.order](await starting, message) })
)
process.on("disconnect", () => process.exit(1))
