// Joins a node of this checkout and one of the given release in one process, and prints what each gets from calling the other.
import { folderOf } from "@gc/harness/released"
import { join } from "@gc/node"
import { pathToFileURL } from "node:url"

const released = await import(pathToFileURL(`${folderOf(process.argv[2])}/packages/node/src/index.ts`).href)

const start = (joining, name, nodes) =>
  joining(
    {
      cluster: "tests",
      node: `${name}@127.0.0.1`,
      cookie: `hex:${"5a".repeat(32)}`,
      transport: { tcp: { host: "127.0.0.1", port: 0 } },
      discovery: { static: { nodes } }
    },
    { environment: false, signals: false }
  )
const current = await start(join, "new", [])
const old = await start(released.join, "old", current.self.addresses)
await Promise.all([current, old].map((node) => node.awaitMembers(2)))

for (const [node, side] of [
  [current, "new"],
  [old, "old"]
]) {
  node.serve(`${side}.echo`, (message) => message)
  node.serve(`${side}.fail`, () => {
    throw Object.assign(new RangeError("sold out", { cause: new Error("why") }), { code: "E_SOLD", statusCode: 409 })
  })
}
current.serve("new.items", async function* () {
  yield 1
})
for (let index = 0; index < 500; index++) current.serve(`new.name${index}`, () => index)

const failureOf = (call) => call.catch(({ code, message, name }) => ({ code, message, name }))
const items = []
for await (const item of current.stream("old.echo", [1, 2])) items.push(item)
const results = {
  fromOld: {
    answer: await old.call("new.echo", { a: 1 }),
    error: await failureOf(old.call("new.fail")),
    stream: (await failureOf(old.call("new.items"))).code,
    nameInMetadata: await old.call("new.name100")
  },
  fromNew: {
    answer: await current.call("old.echo", { a: 1 }, { headers: { tenant: "7" }, key: "room:7" }),
    error: await failureOf(current.call("old.fail")),
    remote: await current.call("old.fail").catch(({ remote }) => remote),
    items
  }
}
// Headers and streamed answers came with 0.1.0.
if ("stream" in old) {
  old.serve("old.context", async function* (message, { headers }) {
    yield message
    yield headers.tenant
  })
  current.serve("new.context", async function* (message, { headers }) {
    yield message
    yield headers.tenant
  })
  const options = { headers: { tenant: "7" } }
  results.fromOld.context = await Array.fromAsync(old.stream("new.context", "a", options))
  results.fromNew.context = await Array.fromAsync(current.stream("old.context", "b", options))
}
await Promise.all([current.leave(), old.leave()])
console.log(`${JSON.stringify(results)}\ndone`)
