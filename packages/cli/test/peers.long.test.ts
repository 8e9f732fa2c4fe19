import { Child, node as nodeCommand } from "@gc/harness/Child"
import { freePort } from "@gc/harness/ports"
import { releasedFolder, unpackReleased } from "@gc/harness/lastRelease"
import { join } from "node:path"
import { afterEach, assert, beforeEach, describe, it } from "vitest"
import { cookie, startNodes, writeFile } from "./doctor/clusters.ts"
import { Place } from "./support/program.ts"

let place: Place
beforeEach(async () => {
  place = await Place.make()
})
afterEach(() => place.close())

interface Told {
  readonly node: string | null
  readonly state: string
  readonly reason?: string
  readonly remedy?: string
  readonly rtt?: number
}

describe("gcluster peers", () => {
  it("lists connected and missing peers with the reason, which doctor reports as well", async () => {
    const { ports } = await startNodes(place, "b")
    const [port, closed] = [await freePort(), await freePort()]
    writeFile(place, "x", {
      cluster: "orders",
      node: "x@127.0.0.1",
      cookie: `hex:${"f".repeat(64)}`,
      transport: { tcp: { host: "127.0.0.1", port: await freePort() } }
    })
    const x = place.start(["start", "--config", "x.json", "--json"])
    const { addresses } = await x.event("started", "x@127.0.0.1")
    const nodes = [`127.0.0.1:${ports[0]}`, `127.0.0.1:${closed}`, ...(addresses as ReadonlyArray<string>)]
    writeFile(place, "a", {
      cluster: "orders",
      node: "a@127.0.0.1",
      cookie,
      transport: { tcp: { host: "127.0.0.1", port } },
      discovery: { static: { nodes } }
    })
    await place.start(["start", "--config", "a.json", "--json"]).event("up", "b@127.0.0.1")

    const watching = place.start(["peers", "--config", "a.json", "--json", "--watch"])
    const all = () => watching.lines.filter((line) => line !== "").map((line) => JSON.parse(line) as Told)
    const tells = (what: string, is: (peer: Told) => boolean) =>
      watching.until(what, () => (all().some(is) ? true : undefined))
    await tells("b", ({ node, rtt = 0, state }) => node === "b@127.0.0.1" && state === "connected" && rtt > 0)
    await tells("the closed port", ({ reason }) => reason === "refused")
    await tells("the wrong cookie", ({ reason }) => reason === "wrong_cookie")
    watching.signal("SIGINT")
    assert.strictEqual((await watching.ended).code, 0)

    const { code, stdout } = await place.run(["peers", "--config", "a.json"])
    assert.strictEqual(code, 0)
    assert.match(
      stdout,
      new RegExp(`tcp://127.0.0.1:${closed}, listed by static, since [^]*\\[refused\\]\\n +→ start the node`)
    )

    const doctor = await place.run(["doctor", "--config", "a.json", "--json"])
    assert.strictEqual(doctor.code, 1)
    const findings = doctor.stdout
      .trimEnd()
      .split("\n")
      .map((line) => JSON.parse(line) as Record<string, string>)
    const running = findings.filter(({ step }) => step === "running")
    assert.deepStrictEqual(
      running.map(({ status }) => status),
      ["ok", "warning", "warning"]
    )
    assert.deepStrictEqual(
      new Set(running.map(({ reason }) => reason)),
      new Set([undefined, "refused", "wrong_cookie"])
    )
  })

  it("shows the search for a lost member, which doctor and the gcluster of the last release can read as well", async () => {
    const port = await freePort()
    const common = { cluster: "orders", cookie }
    writeFile(place, "a", { ...common, node: "a@127.0.0.1", transport: { tcp: { host: "127.0.0.1", port } } })
    writeFile(place, "b", {
      ...common,
      node: "b@127.0.0.1",
      transport: { tcp: { host: "127.0.0.1", port: 0 } },
      discovery: { static: { nodes: [`127.0.0.1:${port}`] } }
    })
    const a = place.start(["start", "--config", "a.json", "--json"])
    const b = place.start(["start", "--config", "b.json", "--json"])
    await a.event("up", "b@127.0.0.1")
    await b.kill()
    await a.event("down", "b@127.0.0.1")

    await unpackReleased()
    const oldBin = join(releasedFolder, "packages/cli/src/bin.ts")
    const [text, doctor, old] = await Promise.all([
      place.run(["peers", "--config", "a.json"]),
      place.run(["doctor", "--config", "a.json", "--json"]),
      new Child(nodeCommand(oldBin, "peers", "--config", "a.json", "--json"), { cwd: place.folder }).ended
    ])
    assert.match(
      text.stdout,
      /^searching +b@127.0.0.1 at \S+, lost at [^]*→ ignore this if the member is gone for good/
    )
    assert.strictEqual(doctor.code, 0)
    assert.match(doctor.stdout, /"status":"warning","reason":"members_lost","detail":"[^"]*b@127.0.0.1/)
    assert.notInclude(doctor.stdout, "cannot connect to this peer")
    assert.strictEqual(old.code, 0, old.stderr)
    assert.deepInclude(JSON.parse(old.stdout), { node: "b@127.0.0.1", sources: ["search"] })
  })
})
