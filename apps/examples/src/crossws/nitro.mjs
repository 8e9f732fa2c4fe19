import { join } from "@gc/node"
import { defineWebSocketHandler } from "nitro"

const cluster = await join({
  cluster: "shop",
  transport: { tcp: { host: "127.0.0.1", port: 0 } },
  discovery: { epmd: {} }
})
const chat = cluster.channel("chat")
const peers = new Set()

chat.on("message", ({ message }) => peers.forEach((peer) => peer.send(message)))

export default defineWebSocketHandler({
  open: (peer) => void peers.add(peer),
  close: (peer) => void peers.delete(peer),
  async message(sender, message) {
    for (const peer of peers) if (peer !== sender) peer.send(message.text())
    await chat.broadcast(message.text())
  }
})
