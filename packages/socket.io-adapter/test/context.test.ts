import { type Cluster, join } from "@gc/node"
import { createAdapter } from "@gc/socket.io-adapter"
import { AsyncLocalStorage } from "node:async_hooks"
import { Server } from "socket.io"
import { expect, it, onTestFinished } from "vitest"

const start = async (nodes: ReadonlyArray<string>): Promise<Cluster> => {
  const cluster = await join(
    {
      cluster: "tests",
      cookie: `hex:${"5a".repeat(32)}`,
      transport: { tcp: { host: "127.0.0.1", port: 0 } },
      discovery: { static: { nodes } }
    },
    { environment: false, signals: false }
  )
  onTestFinished(() => cluster.leave())
  return cluster
}

it("an event from another server does not run in the async context in which the adapter was created", async () => {
  const user = new AsyncLocalStorage<string>()
  onTestFinished(() => user.disable())
  const a = await start([])
  const b = await start(a.self.addresses)
  const serverOn = (cluster: Cluster) => user.run("a request", () => new Server({ adapter: createAdapter(cluster) }))
  const [sender, receiver] = [serverOn(a), serverOn(b)]
  let seen: string | undefined
  receiver.on("hello", () => (seen = user.getStore() ?? "none"))
  // The sender only knows the other server once its metadata has arrived.
  await expect.poll(() => (sender.serverSideEmit("hello"), seen), { timeout: 20_000 }).toBeDefined()
  expect(seen).toBe("none")
})
