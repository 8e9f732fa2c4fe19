import { Cluster, Topics } from "@gc/core"
import { Effect } from "effect"
import { setImmediate as turn } from "node:timers/promises"
import { describe, vi } from "vitest"
import { same } from "./support/situations.ts"
import { membersAfterDiscovery, start } from "./support/sockets.ts"

/** Blocks the event loop at the end of this turn. */
const block = async (millis: number) => {
  for (let ticks = 0; ticks < 200; ticks++) await new Promise(process.nextTick)
  Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, millis)
}

const message = new Uint8Array(60_000)

const onChannels = (names: ReadonlyArray<string>, to: string) => ({
  node: (cluster) => Promise.all(names.map((name) => cluster.bytes(name).send(to, message))),
  effect: Cluster.Cluster.use((cluster) =>
    Effect.forEach(names, (name) => Effect.flatMap(cluster.openSender(name), ({ send }) => send(to, message)))
  )
})

const onTopic = (names: ReadonlyArray<string>) => ({
  node: (cluster) => names.map(() => cluster.topics("feed", { bytes: true }).publish("news", message)),
  effect: Effect.flatMap(Topics.bytes("feed"), ({ publish }) => Effect.forEach(names, () => publish("news", message)))
})

// Eight messages fill the connection's buffer, so that the goodbye has to wait for room. The longest block outlasts every timeout of leaving.
describe.each([
  { count: 1, kind: "channels", transport: "tcp", millis: 1_100 },
  { count: 1, kind: "channels", transport: "ws", millis: 1_100 },
  { count: 8, kind: "channels", transport: "tcp", millis: 5_100 },
  { count: 30, kind: "a topic", transport: "tcp", millis: 1_100 }
] as const)(
  "a node that sends $count messages on $kind over $transport, leaves, and blocks for $millis ms",
  ({ count, kind, millis, transport }) => {
    const names = Array.from({ length: count }, (_, index) => `data-${index}`)

    same("still delivers them and says goodbye", { messages: count, end: "left" }, async (api) => {
      const receiver = await start("node", [], { transport })
      const seen = { messages: 0, end: "" }
      await receiver.on({
        node: async (cluster) => {
          const news = await cluster.topics("feed", { bytes: true }).subscribe("news")
          for (const each of [news, ...names.map((name) => cluster.bytes(name))])
            each.on("message", () => seen.messages++)
          for (const end of ["left", "down"]) cluster.on(end, () => (seen.end = end))
        }
      })
      const sender = await start(api, [receiver], { transport })
      await sender.on(membersAfterDiscovery)
      await turn()
      await sender.on(kind === "channels" ? onChannels(names, receiver.name) : onTopic(names))
      await Promise.all([sender.stop(), block(millis)])
      await vi.waitUntil(() => seen.end, 20_000)
      return seen
    })
  }
)
