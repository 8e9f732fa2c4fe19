// Runs a node with every package that has metrics, makes it count, and prints its metrics four times a second.
// It sends multicast and uses fixed ports: run it in a network namespace with the address 10.77.0.1 and a default route.
import { Channel, Cluster, Discovery, Peer, Transport } from "@gc/core"
import * as Dns from "@gc/discovery-dns"
import * as Epmd from "@gc/discovery-epmd"
import * as Gossip from "@gc/discovery-gossip"
import * as Tcp from "@gc/transport-tcp"
import * as Ws from "@gc/transport-ws"
import { decode, encode, TRUNCATED_RESPONSE } from "dns-packet"
import { Effect, Metric, Schema, Stream } from "effect"
import { PrometheusMetrics } from "effect/observability"
import { createSocket } from "node:dgram"
import { connect } from "node:net"

const host = "10.77.0.1"
const ports = { tcp: 4371, ws: 4372, epmd: 4369, gossip: 45892, dns: 5353 }

// A DNS server that replies with another id first, and then with a truncated response.
const udp = createSocket("udp4").bind(ports.dns, host)
udp.on("message", (bytes, from) => {
  const { id, questions } = decode(bytes)
  for (const each of [id ^ 1, id]) {
    udp.send(encode({ type: "response", id: each, flags: TRUNCATED_RESPONSE, questions }), from.port, from.address)
  }
})

const join = (name, transport, discovery, options) =>
  Cluster.make({ cluster: "orders", node: `${name}@${host}`, cookie: `hex:${"5a".repeat(32)}`, ...options }).pipe(
    Effect.provideService(Transport.Transport, transport),
    Effect.provideService(Discovery.Discovery, discovery)
  )

const other = (name, options) =>
  join(name, Transport.merge(Tcp.make({ host, port: 0 }), Ws.make({ host, port: 0 })), Discovery.empty, options).pipe(
    Effect.provideService(Metric.MetricRegistry, new Map())
  )

const open = (cluster, schema) => Effect.provideService(Channel.make("jobs", schema), Cluster.Cluster, cluster)

const main = Effect.gen(function* () {
  const a = yield* join(
    "a",
    Transport.merge(Tcp.make({ host, port: ports.tcp }), Ws.make({ host, port: ports.ws })),
    Discovery.merge(
      yield* Dns.make({ domain: "orders.test.", port: ports.tcp, servers: [`${host}:${ports.dns}`] }),
      yield* Epmd.make({ port: ports.epmd, daemon: { maxNames: 8 } }),
      yield* Gossip.make({ port: ports.gossip })
    )
  )
  const [b, c] = [yield* other("b"), yield* other("c")]
  yield* b.connect(Peer.fromAddress(a.self.addresses[0]))
  yield* c.connect(Peer.fromAddress(a.self.addresses[1]))
  const closed = yield* other("closed", { admit: () => false })
  yield* Effect.flip(a.connect(Peer.fromAddress(closed.self.addresses[0])))

  yield* Effect.forkScoped(Stream.runDrain((yield* open(a, Schema.Boolean)).messages))
  yield* (yield* open(b, Schema.String)).send(a.self.name, "not a boolean")

  for (;;) {
    for (const port of [ports.tcp, ports.ws, ports.epmd]) {
      connect(port, port === ports.epmd ? "127.0.0.1" : host)
        .on("error", () => {})
        .end("\0\x01?")
        .resume()
    }
    udp.send("not a beacon", ports.gossip, host)
    yield* Effect.sleep("250 millis")
    const context = yield* Effect.context()
    console.log(
      JSON.stringify({ scrape: PrometheusMetrics.formatUnsafe(context), series: Metric.snapshotUnsafe(context) })
    )
  }
})

await Effect.runPromise(Effect.scoped(main))
