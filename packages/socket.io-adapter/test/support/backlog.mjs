// Emits messages of one size to a stopped server until the adapter warns. It prints how many MiB that has taken, and whether the
// server gets the kept messages in order once it resumes.
import { testCluster } from "@gc/node/testing"
import { createAdapter } from "@gc/socket.io-adapter"
import { Server } from "socket.io"

let hasWarned = false
const net = await testCluster(["a", "b"], { log: ({ message }) => (hasWarned ||= message.includes("64 MiB")) })
const [io, other] = ["a", "b"].map((host) => new Server({ adapter: createAdapter(net.nodes[host]) }))
let [sent, received, isInOrder] = [0, 0, true]
other.on("news", (number) => (isInOrder &&= number === received++))
await net.advance("1 second")

const memory = () => {
  globalThis.gc()
  globalThis.gc()
  const { arrayBuffers, heapUsed } = process.memoryUsage()
  return (heapUsed + arrayBuffers) / 2 ** 20
}
const text = "x".repeat(Number(process.argv[2]))
const before = memory()
net.freeze("b")
while (!hasWarned) {
  io.serverSideEmit("news", sent++, text)
  // The app's other buffers come from the same pool as the adapter's.
  Buffer.allocUnsafe(2_000)
  // Each emit is a batch of its own, as it is when it answers a client.
  await Promise.resolve()
}
const held = memory() - before
net.resume("b")
await net.advance("1 second")
console.log(JSON.stringify({ held, isInOrder, missed: sent - received }))
await net.close()
