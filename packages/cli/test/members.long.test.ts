import { freePort } from "@gc/harness/ports"
import { rmSync, writeFileSync } from "node:fs"
import { join } from "node:path"
import { afterEach, assert, beforeEach, describe, it } from "vitest"
import { cookie, startNodes, told, writeFile } from "./doctor/clusters.ts"
import { Place } from "./support/program.ts"

let place: Place
beforeEach(async () => {
  place = await Place.make()
})
afterEach(() => place.close())

const names = (stdout: string): ReadonlyArray<string> =>
  stdout
    .trimEnd()
    .split("\n")
    .map((line) => (JSON.parse(line) as { readonly node: string }).node)

describe("gcluster members", () => {
  it("lists the members with --config or --via, without causing an event on any node", async () => {
    const { ports, programs } = await startNodes(place, "a", "b", "c")
    const before = programs.map(told)
    const table = await place.run(["members", "--config", "a.json"])
    assert.strictEqual(table.code, 0, table.stderr)
    const [title = "", ...rows] = table.stdout.trimEnd().split("\n")
    assert.match(title, /^NODE +STATE +ADDRESSES +INSTANCE +UP SINCE +METADATA$/)
    assert.lengthOf(rows, 3)
    assert.match(rows[1] ?? "", new RegExp(`^b@127.0.0.1 +alive +tls://127.0.0.1:${ports[1]} +[0-9a-f]{8} .*role=b$`))
    assert.match(table.stderr, /as seen by a@127\.0\.0\.1/)

    writeFileSync(join(place.folder, "cookie"), cookie, { mode: 0o600 })
    const via = ["members", "--via", `127.0.0.1:${ports[2]}`, "--cluster", "orders", "--json"]
    const byFile = await place.run([...via, "--cookie-file", "cookie"])
    assert.deepStrictEqual(names(byFile.stdout).toSorted(), ["a@127.0.0.1", "b@127.0.0.1", "c@127.0.0.1"])
    const byVariable = await place.run(via, { GC_COOKIE: cookie })
    assert.deepStrictEqual(names(byVariable.stdout).toSorted(), ["a@127.0.0.1", "b@127.0.0.1", "c@127.0.0.1"])

    assert.deepStrictEqual(programs.map(told), before)
    assert.deepStrictEqual(
      (await place.run(["members", "--config", "b.json", "--json"])).stdout.trimEnd().split("\n").length,
      3
    )
  })

  it("queries another node if the configured one does not run", async () => {
    const { programs } = await startNodes(place, "a", "b")
    programs[0]?.signal("SIGTERM")
    await programs[0]?.ended
    const outcome = await place.run(["members", "--config", "a.json", "--json"])
    assert.deepStrictEqual(names(outcome.stdout), ["b@127.0.0.1"])
  })

  it("prints why no node can be reached", async () => {
    const [port, other] = [await freePort(), await freePort()]
    writeFile(place, "a", {
      cluster: "orders",
      cookie,
      transport: { tcp: { host: "127.0.0.1", port } },
      discovery: { static: { nodes: [`127.0.0.1:${other}`] } }
    })
    const outcome = await place.run(["members", "--config", "a.json"])
    assert.strictEqual(outcome.code, 1)
    assert.strictEqual(outcome.stdout, "")
    assert.match(outcome.stderr, /cannot reach any node:/)
    for (const each of [port, other]) assert.include(outcome.stderr, `127.0.0.1:${each}: connect: nothing is listening`)
    assert.match(outcome.stderr, /gcluster doctor/)
  })

  it("reads the variables of a pod with --via, unless a flag replaces them", async () => {
    const port = await freePort()
    writeFileSync(join(place.folder, "cookie"), cookie, { mode: 0o600 })
    const cluster = { GC_CLUSTER: "orders", GC_COOKIE_FILE: "cookie", GC_SECURITY: "plain" }
    const pod = { ...cluster, GC_NODE_NAME: "a@127.0.0.1", GC_TRANSPORT_TCP_PORT: String(port) }
    await place.start(["start", "--json"], pod).event("up", "a@127.0.0.1")
    writeFile(place, "pod", { cluster: "orders", cookieFile: "cookie", security: "plain" })
    const flags = ["--cluster", "orders", "--cookie-file", "cookie", "--security", "plain"]
    for (const [variables, more] of [
      [pod, []],
      [{ GC_CONFIG: "pod.json" }, []],
      [{ GC_CLUSTER: "other", GC_COOKIE: "a cookie of another cluster", GC_SECURITY: "psk", GC_CONFIG: "gone" }, flags]
    ] as const) {
      const { code, stderr, stdout } = await place.run(
        ["members", "--via", `127.0.0.1:${port}`, "--json", ...more],
        variables
      )
      assert.strictEqual(code, 0, stderr)
      assert.deepStrictEqual(names(stdout), ["a@127.0.0.1"])
    }
  })

  it("reads gc.json with --via, unless a flag or GC_CLUSTER describes the cluster", async () => {
    const { ports } = await startNodes(place, "a")
    const via = ["members", "--via", `127.0.0.1:${ports[0]}`, "--json"]
    writeFile(place, "gc", { cluster: "orders", cookie })
    const byFile = await place.run(via)
    writeFile(place, "gc", { cluster: "other", security: "plain" })
    const byFlag = await place.run([...via, "--cluster", "orders"], { GC_COOKIE: cookie })
    const byVariable = await place.run(via, { GC_CLUSTER: "orders", GC_COOKIE: cookie })
    for (const { code, stderr, stdout } of [byFile, byFlag, byVariable]) {
      assert.strictEqual(code, 0, stderr)
      assert.deepStrictEqual(names(stdout), ["a@127.0.0.1"])
    }
  })

  it("fails without a cookie, creates no file, and refuses a wrong --via", async () => {
    const { ports } = await startNodes(place, "a")
    const via = ["members", "--via", `127.0.0.1:${ports[0]}`]
    const without = await place.run([...via, "--cluster", "orders"])
    assert.strictEqual(without.code, 3)
    assert.match(without.stderr, /\.gc\.cookie/)
    assert.throws(() => rmSync(join(place.home, ".gc.cookie")))
    assert.deepInclude(await place.run(via), { code: 2, stdout: "" })
    const nowhere = await place.run(["members", "--cluster", "orders"])
    assert.strictEqual(nowhere.code, 4)
    assert.match(nowhere.stderr, /--cluster also needs a node to connect to; add --via HOST:PORT/)
    for (const wrong of ["nowhere", "nowhere:0"]) {
      assert.strictEqual((await place.run(["members", "--via", wrong, "--cluster", "orders"])).code, 2)
    }
  })
})
