import { Cluster } from "@gc/core"
import { Effect } from "effect"
import { setImmediate as turn } from "node:timers/promises"
import { describe, vi } from "vitest"
import { same } from "./support/situations.ts"
import { membersAfterDiscovery, start } from "./support/sockets.ts"

/** Blocks the event loop at the end of this turn, for longer than a link waits for its last frames. */
const block = async () => {
  for (let ticks = 0; ticks < 200; ticks++) await new Promise(process.nextTick)
  Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 1_100)
}

// The larger amount fills the connection's buffer, so that the goodbye has to wait for room.
describe.each([
  [1, 1],
  [8, 60_000]
])("a node that sends on %i channels %i bytes each, leaves, and blocks its event loop", (count, size) => {
  const names = Array.from({ length: count }, (_, index) => `data-${index}`)

  same("still delivers them and says goodbye", { bytes: count * size, end: "left" }, async (api) => {
    const receiver = await start("node")
    const seen = { bytes: 0, end: "" }
    await receiver.on({
      node: (cluster) => {
        for (const name of names) cluster.bytes(name).on("message", ({ message }) => (seen.bytes += message.length))
        for (const end of ["left", "down"]) cluster.on(end, () => (seen.end = end))
      }
    })
    const sender = await start(api, [receiver])
    await sender.on(membersAfterDiscovery)
    await turn()
    const message = new Uint8Array(size)
    await sender.on({
      node: (cluster) => Promise.all(names.map((name) => cluster.bytes(name).send(receiver.name, message))),
      effect: Cluster.Cluster.use((cluster) =>
        Effect.forEach(names, (name) =>
          Effect.flatMap(cluster.openSender(name), (to) => to.send(receiver.name, message))
        )
      )
    })
    await Promise.all([sender.stop(), block()])
    await vi.waitUntil(() => seen.end, 20_000)
    return seen
  })
})
