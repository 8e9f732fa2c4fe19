// Joins a node of this checkout and one of the last release in one process, and prints what each gets from calling the other.
import * as packages from "./releasedPackages.mjs"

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
const current = await start(packages.current.join, "new", [])
const old = await start(packages.released.join, "old", current.self.addresses)
await Promise.all([current, old].map((node) => node.awaitMembers(2)))

const serve = (node, side) => {
  node.serve(`${side}.echo`, (message) => message)
  node.serve(`${side}.fail`, () => {
    throw Object.assign(new RangeError("sold out", { cause: new Error("why") }), { code: "E_SOLD", statusCode: 409 })
  })
  const context = async function* (message, { headers }) {
    yield message
    yield headers.tenant
  }
  node.serve(`${side}.context`, context)
  // These names fill the metadata, so the last one is only in the separate list.
  for (let index = 0; index < 500; index++) node.serve(`${side}.name${index}`, () => index)
  node.serve(`${side}.listed`, context)
}
serve(current, "new")
serve(old, "old")

const call = async (node, side) => {
  const options = { headers: { tenant: "7" } }
  return {
    answer: await node.call(`${side}.echo`, { a: 1 }, { ...options, key: "room:7" }),
    error: await node
      .call(`${side}.fail`)
      .catch(({ code, message, name, remote }) => ({ code, message, name, remote })),
    items: await Array.fromAsync(node.stream(`${side}.echo`, [1, 2])),
    context: await Array.fromAsync(node.stream(`${side}.context`, "a", options)),
    listed: await Array.fromAsync(node.stream(`${side}.listed`, "b", options))
  }
}
const results = { fromOld: await call(old, "new"), fromNew: await call(current, "old") }
await Promise.all([current.leave(), old.leave()])
console.log(`${JSON.stringify(results)}\ndone`)
