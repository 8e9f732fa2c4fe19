// An app without a signal handler that gets Ctrl-C. The argument says at which moment.
import { join } from "@gc/node"
import { once } from "node:events"
import { createServer } from "node:net"

const interrupt = () => process.kill(process.pid, "SIGINT")
const start = (nodes) =>
  join({ cluster: "parity", transport: { tcp: { host: "127.0.0.1", port: 0 } }, discovery: { static: { nodes } } })

if (process.argv[2] === "is still joining") {
  // This peer never answers, and gc listens for signals by the time that its greeting arrives.
  const silent = createServer((socket) => socket.on("error", () => {}).once("data", interrupt))
  await once(silent.listen(0, "127.0.0.1"), "listening")
  const cluster = await start([`127.0.0.1:${silent.address().port}`])
  cluster.serve("price", () => 250)
} else if (process.argv[2] === "is waiting for members") {
  const cluster = await start([])
  interrupt()
  await cluster.awaitMembers(2)
} else if (process.argv[2] === "subscribes and opens a presence too late") {
  const cluster = await start([])
  const chat = cluster.topics("chat")
  cluster.on("closed", () => {
    chat.subscribe("lobby").catch(console.error)
    cluster.presence("online").catch(console.error)
  })
  interrupt()
} else {
  const cluster = await start([])
  const [chat, channel] = [cluster.topics("chat"), cluster.channel("chat")]
  const talk = () => {
    chat.publish("lobby", "hello")
    void channel.broadcast("hello")
  }
  setInterval(talk, 1)
  cluster.on("closed", talk)
  interrupt()
}
