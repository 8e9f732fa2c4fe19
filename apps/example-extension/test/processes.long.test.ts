import { Child, node } from "@gc/harness/Child"
import { sized } from "@gc/harness/size"
import { expect, onTestFinished, test } from "vitest"

const env = { GC_CLUSTER: "test", GC_COOKIE: `hex:${"5a".repeat(32)}` }
const gcluster = new URL("src/bin.ts", import.meta.resolve("@gc/cli/package.json"))

const spawn = (program: URL, ...args: Array<string>) => {
  const child = new Child(node(program, ...args), { env })
  onTestFinished(async () => void (await child.kill()))
  return child
}

const start = async (...peers: Array<string>) => {
  const child = spawn(new URL("programs/node.ts", import.meta.url), ...peers)
  const [, name = "", address = ""] = await child.matched(/^ready (\S+) (\S+)\n/m)
  return { address, child, name }
}

test("a counter in three processes appears in gcluster stats, outlasts a flood, and shares its last count on SIGTERM", async () => {
  const a = await start()
  const b = await start(a.address)
  const c = await start(a.address, b.address)
  const children = [a.child, b.child, c.child]
  for (const child of children) child.type("count")
  await Promise.all(children.map((child) => child.said("total 3.")))

  const [table, json] = [
    spawn(gcluster, "stats", "--via", a.address),
    spawn(gcluster, "stats", "--via", a.address, "--json")
  ]
  await Promise.all([table.ended, json.ended])
  expect(table.stdout + table.stderr).toMatch(/^example\.counter\.hits +count +3 +3$/m)
  expect(json.lines.map((line) => JSON.parse(line))).toContainEqual(
    expect.objectContaining({ kind: "extension", name: "example.counter.hits", figure: "count", nodes: 3, total: 3 })
  )

  // At 5 ms each, even the brief flood takes twice as long as a silent node remains a member.
  const frames = sized(2_400, 8_000)
  a.child.type(`flood ${b.name} ${frames}`)
  await b.child.until("it had handled the flood", () => b.child.stdout.includes(`handled ${frames}.`), 150_000)
  b.child.type("count")
  await Promise.all(children.map((child) => child.said("total 4.")))

  expect(await c.child.stop("SIGTERM", 30_000)).toMatchObject({ code: 0 })
  for (const { child } of [a, b]) {
    await child.said(`Left ${c.name}`)
    await child.said("total 5.")
  }
  for (const child of children) expect(child.stdout).not.toMatch(/^Down /m)
})

test("a node with a long backlog of slow frames outlasts the leave of their sender, and then leaves in time itself", async () => {
  const a = await start()
  const b = await start(a.address)
  const c = await start(a.address, b.address)
  await Promise.all([a, c].map(({ child }) => child.said(`Up ${b.name}`)))
  // Each flood takes 20 seconds.
  for (const { child } of [a, c]) child.type(`flood ${b.name} 4000`)
  await b.child.said("handled 100.")
  expect(await c.child.stop("SIGTERM", 30_000)).toMatchObject({ code: 0 })
  await b.child.until("it had handled more", () => b.child.stdout.includes("handled 1500."), 60_000)
  expect(await b.child.stop("SIGTERM", 20_000)).toMatchObject({ code: 0 })
  await a.child.said(`Left ${b.name}`)
  expect(a.child.stdout).not.toMatch(/^Down /m)
  expect(b.child.stdout + b.child.stderr).toContain("stopped waiting for the extension example.slow")
})
