import { join } from "@gc/node"
import { defineWebSocketHandler } from "nitro"

const cluster = await join({
  cluster: "shop",
  transport: { tcp: { host: "127.0.0.1", port: 0 } },
  discovery: { epmd: {} }
})
const chat = cluster.topics("chat")
const peers = new Set()

function send(peer, text) {
  // If a client has stopped reading, its messages would fill the server's memory.
  if (peer.bufferedAmount <= 4_000_000) return void peer.send(text)
  console.log("disconnecting a client that has stopped reading")
  peers.delete(peer)
  peer.terminate()
}

const subscription = await chat.subscribe("all")
subscription.on("gap", ({ from }) => console.log(`clients may have missed messages from ${from}`))
subscription.on("message", ({ message }) => {
  for (const peer of peers) if (peer.id !== message.sender) send(peer, message.text)
})

export default defineWebSocketHandler({
  open: (peer) => void peers.add(peer),
  close: (peer) => void peers.delete(peer),
  message(sender, message) {
    const text = message.text()
    if (Buffer.byteLength(text) > 100_000) sender.close(1009, "the message is larger than 100 kB")
    else chat.publish("all", { sender: sender.id, text })
  }
})
