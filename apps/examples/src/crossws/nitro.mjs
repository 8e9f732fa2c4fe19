import { join } from "@gc/node"
import { defineWebSocketHandler } from "nitro"

const cluster = await join({
  cluster: "shop",
  transport: { tcp: { host: "127.0.0.1", port: 0 } },
  discovery: { epmd: {} }
})
const chat = cluster.channel("chat")
const peers = new Set()

/** The number of characters that may wait for one client, or for the other servers. Without a limit, they could fill the memory. */
const maxBacklog = 32_000_000
let unsent = 0

async function broadcast(text) {
  // Even an empty message takes some memory while it waits.
  const size = text.length + 1_000
  unsent += size
  await chat.broadcast(text).finally(() => (unsent -= size))
}

function send(peer, text) {
  if (peer.bufferedAmount <= maxBacklog) return void peer.send(text)
  console.log("disconnecting a client that has stopped reading")
  peers.delete(peer)
  peer.terminate()
}

chat.on("message", ({ message }) => peers.forEach((peer) => send(peer, message)))

export default defineWebSocketHandler({
  open: (peer) => void peers.add(peer),
  close: (peer) => void peers.delete(peer),
  async message(sender, message) {
    const text = message.text()
    if (Buffer.byteLength(text) > 1_000_000) return sender.close(1009, "the message is larger than 1 MB")
    if (unsent > maxBacklog) return sender.close(1013, "the other servers are too far behind")
    for (const peer of peers) if (peer !== sender) send(peer, text)
    await broadcast(text)
  }
})
