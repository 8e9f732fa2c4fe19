import { Child, node } from "@gc/harness/Child"
import { freePorts } from "@gc/harness/ports"
import { releasedFolder, unpackReleased } from "@gc/harness/lastRelease"
import { join } from "node:path"
import { afterAll, assert, beforeAll, describe, it } from "vitest"
import { cookie, writeFile } from "./doctor/clusters.ts"
import type { Options } from "./support/participant.ts"
import { Place } from "./support/program.ts"

let place: Place
let ports: ReadonlyArray<number>
let released: Child
const children: Array<Child> = []

const escape = "\u001b[2J\u009b"

/** Starts a node of the last release, with metadata that looks like a presence, and the participants a and b. */
beforeAll(async () => {
  place = await Place.make()
  await unpackReleased()
  ports = await freePorts(3)
  const [seed = 0, a = 0, b = 0] = ports
  writeFile(place, "old", {
    cluster: "orders",
    node: "old@127.0.0.1",
    cookie,
    transport: { tcp: { host: "127.0.0.1", port: seed } },
    metadata: { "presence.similar": "1 7" }
  })
  const bin = join(releasedFolder, "packages/cli/src/bin.ts")
  released = new Child(node(bin, "start", "--json", "--config", "old.json"), { cwd: place.folder, name: "old" })
  children.push(released)
  const start = (name: string, port: number, presences: Options["presences"]) => {
    const options: Options = { name, cookie, port, seed, presences }
    const child = new Child(node(new URL("./support/participant.ts", import.meta.url), JSON.stringify(options)), {
      name
    })
    children.push(child)
    return child.until("ready", () => child.lines.find((line) => line === "ready"))
  }
  await Promise.all([
    start("a", a, { online: [["ann", "bob"], 3] }),
    start("b", b, { online: [["bob"], 3], workers: [[], 0] })
  ])
  for (const name of ["online", "workers"]) {
    await released.until(name, () => released.lines.find((line) => new RegExp(`"b@.*presence.${name}`).test(line)))
  }
  await released.until("a", () => released.lines.find((line) => /"a@.*presence.online/.test(line)))
})

afterAll(async () => {
  await Promise.all(children.map((child) => child.kill()))
  await place.close()
})

/** Runs a command via the node at this index of `ports`. */
const run = async (via: number, ...args: ReadonlyArray<string>) => {
  const flags = ["--via", `127.0.0.1:${ports[via]}`, "--cluster", "orders"]
  const { code, stderr, stdout } = await place.run([...args, ...flags], { GC_COOKIE: cookie })
  assert.notInclude(stdout + stderr, "personal data")
  return { code, stderr, lines: stdout.split("\n").slice(0, -1) }
}

describe("gcluster presence", () => {
  it("lists the presences through a node of the last release, and fails for one that it cannot count", async () => {
    const { code, lines, stderr } = await run(0, "presence")
    // If a is suspected on a busy machine, b is queried first.
    assert.deepStrictEqual(lines.with(1, lines[1]?.replace("b@", "a@") ?? ""), [
      "PRESENCE  MEMBERS  ENTRIES  SEEN BY",
      "online    2        3        a@127.0.0.1",
      "similar   1        ?",
      "workers   1        0        b@127.0.0.1"
    ])
    assert.match(stderr, /^gcluster: cannot count the entries of similar: old@127\.0\.0\.1: .+\n$/)
    assert.strictEqual(code, 1)
    assert.notMatch(released.stderr, /WARN.*observer/i)
  })

  it("counts the entries of each member at the node of --via", async () => {
    assert.deepStrictEqual(await run(2, "presence", "online"), {
      code: 0,
      lines: ["NODE         ENTRIES", "a@127.0.0.1  2", "b@127.0.0.1  1"],
      stderr: "as seen by b@127.0.0.1\n"
    })
  })

  it("lists the members that have a key, as JSON", async () => {
    const { code, lines } = await run(2, "presence", "online", "ann", "--json")
    const record = { presence: "online", key: "ann", node: "a@127.0.0.1", hasKey: true, seenBy: "b@127.0.0.1" }
    assert.deepStrictEqual([code, lines], [0, [JSON.stringify(record)]])
  })

  it("prints a key that no member has with its control characters escaped", async () => {
    assert.deepStrictEqual(await run(1, "presence", "online", escape), {
      code: 0,
      lines: [],
      stderr: 'no member has published the key "\\u001b[2J\\u009b", as seen by a@127.0.0.1\n'
    })
  })

  it("fails for a name that no member has opened", async () => {
    const { code, lines, stderr } = await run(1, "presence", "onlin", "ann")
    assert.deepStrictEqual([code, lines], [1, []])
    assert.match(
      stderr,
      /no member has opened the presence "onlin".*; run "gcluster presence" to list the open presences/
    )
  })
})

describe("gcluster leaders", () => {
  it("lists the member that runs each job, and the work that is quarantined on each member", async () => {
    const { code, lines } = await run(1, "leaders")
    assert.match(
      lines.join("\n"),
      /^JOB +LEADER +WAITING\nreport +[ab]@127\.0\.0\.1 +1\n+QUARANTINED .*(\nsingleton mailer +[ab]@127\.0\.0\.1 +5 +in \d+ s){2}$/
    )
    assert.strictEqual(code, 0)
  })
})
