// Loads gc inside a request, as frameworks do that load their routes on demand, and prints the store that a handler sees.
import { AsyncLocalStorage } from "node:async_hooks"
import { createRequire } from "node:module"

const user = new AsyncLocalStorage()
await user.run("the first request", async () => {
  const { join } = createRequire(import.meta.url)("@gc/node")
  const cluster = await join(undefined, { environment: false, log: () => {} })
  cluster.serve("user", () => user.getStore() ?? "none")
  console.log(`the handler sees ${await cluster.call("user")}.`)
  await cluster.leave()
})
