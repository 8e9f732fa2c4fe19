// Loads gc inside a request, as frameworks do that load their routes on demand, and prints the stores that two handlers see.
import { AsyncLocalStorage, AsyncResource } from "node:async_hooks"
import { createRequire } from "node:module"

// Imitates a version of Node.js that has renamed the fields of its resources.
if (process.argv[2] === "renamed") {
  const { getOwnPropertySymbols } = Object
  Object.getOwnPropertySymbols = (value) => ("runInAsyncScope" in Object(value) ? [] : getOwnPropertySymbols(value))
}

// Imitates a version whose resources have private fields, which an object can't inherit.
if (process.argv[2] === "private") {
  const { runInAsyncScope } = AsyncResource.prototype
  AsyncResource.prototype.runInAsyncScope = function (...args) {
    if (
      Object.getPrototypeOf(this) instanceof AsyncResource &&
      !Object.hasOwn(Object.getPrototypeOf(this), "constructor")
    )
      throw new TypeError("Cannot read private member")
    return runInAsyncScope.apply(this, args)
  }
}

// Imitates a version of Deno whose private function throws.
if (process.argv[2] === "throwing") {
  const setAsyncContext = () => {
    throw new TypeError("expected a context")
  }
  const internal = Symbol("internal")
  globalThis.Deno = { internal, [internal]: { core: { setAsyncContext } } }
}

const user = new AsyncLocalStorage()
await user.run("the first request", async () => {
  const { join } = createRequire(import.meta.url)("@gc/node")
  const cluster = await join(undefined, { environment: false, log: ({ text }) => console.log(text) })
  cluster.serve("user", () => {
    const store = user.getStore() ?? "none"
    user.enterWith("an earlier call")
    return store
  })
  console.log(`the handlers see ${await cluster.call("user")} and ${await cluster.call("user")}.`)
  await cluster.leave()
})
