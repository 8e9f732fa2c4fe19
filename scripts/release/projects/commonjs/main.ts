// This app is compiled to CommonJS, and uses the discovery that is made from the template.
import { join } from "@gc/node"
import { plugin } from "gc-discovery-etcd"
import { once } from "node:events"
import { createServer } from "node:http"
import type { AddressInfo } from "node:net"

// The oldest TypeScript has to accept the other entry points for CommonJS, too.
export { livePage } from "@gc/node/page"
export { testCluster } from "@gc/node/testing"
export { createAdapter } from "@gc/socket.io-adapter"

export const misspelt = () =>
  // @ts-expect-error Tests that the options of the plugin have types.
  join({ cluster: "shop", discovery: { etcd: { uri: "http://127.0.0.1:2379" } } }, { plugins: [plugin] })

const main = async (): Promise<void> => {
  // The template's own tests use a real etcd. This server only shows that the plugin runs with its option.
  const server = createServer((request, response) => {
    if (request.url === "/v3/kv/range") server.emit("lookup")
    response.end("{}")
  })
  await once(server.listen(0, "127.0.0.1"), "listening")
  const url = `http://127.0.0.1:${(server.address() as AddressInfo).port}`
  const lookup = once(server, "lookup", { signal: AbortSignal.timeout(60_000) })
  const cluster = await join(
    { cluster: "shop", transport: { tcp: { host: "127.0.0.1", port: 0 } }, discovery: { etcd: { url } } },
    { plugins: [plugin] }
  )
  await lookup
  await cluster.leave()
  server.close()
}

void main()
