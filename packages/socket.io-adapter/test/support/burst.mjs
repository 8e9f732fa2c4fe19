// Kills the given number of servers, and then emits a burst in one loop. It prints how many bytes of buffers the loop has taken, and how
// many of the emits the one live server has received in order.
import { testCluster } from "@gc/node/testing"
import { createAdapter } from "@gc/socket.io-adapter"
import { Server } from "socket.io"

const [count, emits, size] = process.argv.slice(2).map(Number)
const dead = Array.from({ length: count }, (_, index) => `dead-${index}`)
const hosts = ["sender", "live", ...dead]
const net = await testCluster(hosts, { log: () => {} })
const [io, live] = hosts.map((host) => new Server({ adapter: createAdapter(net.nodes[host]) }))
let [down, received] = [0, 0]
net.nodes.sender.on("down", () => down++)
live.on("news", (number) => number === received && received++)
await net.advance("1 second")
for (const host of dead) net.kill(host)
await net.advance("10 seconds")

const text = "x".repeat(size)
globalThis.gc()
globalThis.gc()
const before = process.memoryUsage().arrayBuffers
for (let number = 0; number < emits; number++) io.serverSideEmit("news", number, text)
const taken = process.memoryUsage().arrayBuffers - before
await net.advance("1 second")
console.log(JSON.stringify({ down, received, taken }))
await net.close()
