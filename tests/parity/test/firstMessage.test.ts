/** A script that sends one message as soon as it has opened something, and then ends. */
import { Channel, Cluster, Topics } from "@gc/core"
import * as Static from "@gc/discovery-static"
import { make } from "@gc/node/effect"
import * as Tcp from "@gc/transport-tcp"
import { Effect, Layer, Schema } from "effect"
import { expect, it } from "vitest"
import { cookie, start } from "./support/sockets.ts"

const bytes = new TextEncoder().encode('"sale"')
const scripts = {
  "Topics.make": Effect.flatMap(Topics.make("news", Schema.String), (news) => news.publish("shop", "sale")),
  "Channel.make": Effect.flatMap(Channel.make("news", Schema.String), (news) => news.broadcast("sale")),
  "Channel.bytes": Effect.flatMap(Channel.bytes("raw"), (raw) => raw.broadcast(bytes)),
  openSender: Cluster.Cluster.use((cluster) =>
    Effect.flatMap(cluster.openSender("raw"), (raw) => raw.broadcast(bytes))
  ),
  "make of @gc/node/effect": Effect.flatMap(make, (cluster) =>
    Effect.promise(() => cluster.channel("news").broadcast("sale"))
  )
}

it.each(Object.keys(scripts))("the first message after %s reaches a running node", async (name) => {
  const server = await start("node")
  const cluster = await server.on({ node: (own) => own })
  const received: Array<unknown> = []
  const subscription = await cluster.topics("news").subscribe("shop")
  for (const source of [subscription, cluster.channel("news"), cluster.bytes("raw")]) {
    source.on("message", ({ message }) => received.push(message))
  }
  const layer = Cluster.layer({ cluster: "parity", cookie }).pipe(
    Layer.provide([Static.layer(server.addresses), Tcp.layer({ host: "127.0.0.1", port: 0 })])
  )
  await Effect.runPromise(Effect.provide(Effect.scoped(scripts[name]), layer))
  await expect.poll(() => received.length).toBe(1)
})
