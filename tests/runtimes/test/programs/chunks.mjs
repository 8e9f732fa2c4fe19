// `chunks.mjs CERTIFICATE KEY` reads chunks of many sizes from two sockets in turn, and prints how many seem to own a buffer that another
// chunk uses too. gc would detach such a buffer (see `ownsItsBuffer` in core), and so empty the other chunk.
import { once } from "node:events"
import { readFileSync } from "node:fs"
import * as net from "node:net"
import * as tls from "node:tls"

const [cert, key] = process.argv.slice(2).map((file) => readFileSync(file))
const chunks = []

/** Opens a connection, and returns a function that sends a number of bytes to each end, and waits until they have arrived. */
const open = async (server, event, connect) => {
  await once(server.listen(0, "127.0.0.1"), "listening")
  const dialled = connect({ host: "127.0.0.1", port: server.address().port, rejectUnauthorized: false })
  const [accepted] = await once(server, event)
  let missing = 0
  let onArrival = () => {}
  for (const socket of [dialled, accepted]) {
    socket.setNoDelay().on("data", (chunk) => {
      chunks.push(chunk)
      if ((missing -= chunk.length) === 0) onArrival()
    })
  }
  return async (size) => {
    for (const socket of [dialled, accepted]) {
      missing = size
      socket.write(Buffer.alloc(size))
      await new Promise((resolve) => (onArrival = resolve))
    }
  }
}

for (const send of [
  await open(net.createServer(), "connection", net.connect),
  await open(tls.createServer({ cert, key }), "secureConnection", tls.connect)
]) {
  // The sizes grow by a quarter each time, so that some fill more than half of a buffer of any size. A small chunk follows each, because
  // it would fit into the rest of that buffer.
  for (let size = 16; size < 1_000_000; size = Math.ceil(size * 1.25)) {
    await send(size)
    await send(8)
  }
}

const users = Map.groupBy(chunks, ({ buffer }) => buffer)
const owners = chunks.filter(({ buffer, byteOffset, length }) => byteOffset === 0 && length * 2 > buffer.byteLength)
const shared = owners.filter(({ buffer }) => users.get(buffer).length > 1)
process.stdout.write(`${shared.length} of ${owners.length} chunks share their buffer\n`, () => process.exit(0))
