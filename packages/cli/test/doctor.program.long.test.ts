import { patience } from "@gc/harness/Child"
import { afterEach, assert, beforeEach, describe, it } from "vitest"
import { cookie, startNodes, told, writeFile } from "./doctor/clusters.ts"
import { Place } from "./support/program.ts"

let place: Place
beforeEach(async () => {
  place = await Place.make()
})
afterEach(() => place.close())

const objects = (stdout: string): ReadonlyArray<Readonly<Record<string, unknown>>> =>
  stdout
    .trimEnd()
    .split("\n")
    .map((line) => JSON.parse(line) as Readonly<Record<string, unknown>>)

// Each test starts several programs, which can take seconds on a busy machine.
describe("gcluster doctor", { timeout: 2 * patience }, () => {
  it("finds no problem with a running node or with one that can join, and changes nothing", async () => {
    const { ports, programs } = await startNodes(place, "a", "b")
    const before = programs.map(told)
    const running = await place.run(["doctor", "--config", "a.json"])
    assert.strictEqual(running.code, 0, running.stdout)
    assert.match(running.stdout, /^ok {6}listen +tls:\/\/127\.0\.0\.1:\d+: a@127\.0\.0\.1 is already listening here/m)
    assert.match(running.stdout, /no problems found \(\d+ ok, 0 warnings, 0 skipped\)\n$/, running.stdout)
    writeFile(place, "c", {
      cluster: "orders",
      node: "c@127.0.0.1",
      cookie,
      transport: { tcp: { host: "127.0.0.1", port: 0 } },
      discovery: { static: { nodes: ports.map((port) => `127.0.0.1:${port}`) } }
    })
    const joining = await place.run(["doctor", "--config", "c.json", "--json"])
    assert.strictEqual(joining.code, 0, joining.stdout)
    const findings = objects(joining.stdout)
    assert.deepStrictEqual(
      [...new Set(findings.map(({ step }) => step))],
      ["configuration", "cookie", "listen", "advertise", "discovery", "peer", "names", "summary"]
    )
    assert.deepStrictEqual(findings.at(-1), {
      step: "summary",
      ok: true,
      counts: { ok: 8, warning: 0, failed: 0, skipped: 0 }
    })
    assert.notInclude(joining.stdout + joining.stderr, cookie)
    assert.deepStrictEqual(programs.map(told), before)
  })

  it("refuses to run with too few file descriptors", async () => {
    place.write("gc.json", { cluster: "orders", cookie })
    const { code, stderr, stdout } = await place.run(["doctor"], {}, ["sh", "-c", 'ulimit -n 40 && exec "$0" "$@"'])
    assert.deepStrictEqual([code, stdout], [1, ""])
    assert.match(stderr, /cannot run the checks: this process has run out of file descriptors \(EMFILE\): raise/)
  })

  it("exits with 1 and prints the remedy as text", async () => {
    const { ports } = await startNodes(place, "a")
    writeFile(place, "b", {
      cluster: "orders",
      cookie: `hex:${"11".repeat(32)}`,
      transport: { tcp: { host: "127.0.0.1", port: 0 } },
      discovery: { static: { nodes: [`127.0.0.1:${ports[0]}`] } }
    })
    const outcome = await place.run(["doctor", "--config", "b.json"])
    assert.strictEqual(outcome.code, 1)
    assert.match(
      outcome.stdout,
      /^FAILED {2}peer .*\[wrong_cookie\]\n +→ make sure that both nodes have exactly the same cookie/m
    )
    assert.match(outcome.stdout, /1 problem \(/)
  })

  it("does not exit with 0 if the reader of stdout ends early", async () => {
    writeFile(place, "a", {
      cluster: "orders",
      cookie,
      transport: { tcp: { host: "127.0.0.1", port: 0 } },
      discovery: { gossip: { multicastIf: "127.0.0.1" } }
    })
    const program = place.start(["doctor", "--config", "a.json"])
    await program.until("its first line", () => program.stdout.includes("configuration"))
    program.closeOutput()
    assert.strictEqual((await program.ended).code, 141)
  })

  it("names where the cookie is: the variable, or else the file", async () => {
    writeFile(place, "cookie", { cluster: "orders", cookie: "c".repeat(32), transport: { tcp: { port: 0 } } })
    for (const [env, about] of [
      [{ GC_COOKIE: "d".repeat(32) }, "GC_COOKIE"],
      [{}, `${place.folder}/cookie.json`]
    ] as const) {
      const { stdout } = await place.run(["doctor", "--config", "cookie.json", "--json"], env)
      assert.strictEqual(objects(stdout).find(({ step }) => step === "cookie")?.["about"], about)
    }
  })

  it.each(["many", "0", "70000"])("reports the wrong ERL_EPMD_PORT %s", async (port) => {
    writeFile(place, "epmd", {
      cluster: "orders",
      cookie: "c".repeat(32),
      transport: { tcp: { port: 0 } },
      discovery: { epmd: {} }
    })
    const outcome = await place.run(["doctor", "--config", "epmd.json", "--json"], { ERL_EPMD_PORT: port })
    assert.strictEqual(outcome.code, 1)
    const failed = objects(outcome.stdout).filter(({ status }) => status === "failed")
    assert.deepStrictEqual(
      failed.map(({ reason, step }) => [step, reason]),
      [["discovery", "option_wrong"]]
    )
    assert.include(String(failed[0]?.["detail"]), "ERL_EPMD_PORT")
  })

  it("exits with 3, 4 or 5 if the configuration is wrong, empty, or names a missing package", async () => {
    writeFile(place, "wrong", { cluster: "orders", nod: "a@127.0.0.1", discovery: { dns: { port: 0 } } })
    const wrong = await place.run(["doctor", "--config", "wrong.json", "--json"])
    assert.strictEqual(wrong.code, 3)
    const [finding, summary] = objects(wrong.stdout)
    assert.deepInclude(finding, { step: "configuration", status: "failed", reason: "configuration_wrong" })
    assert.match(String(finding?.["detail"]), /^has 3 invalid options/)
    for (const key of ['"nod" is', "discovery.dns.domain", "discovery.dns.port"]) {
      assert.include(String(finding?.["detail"]), key)
    }
    assert.deepInclude(summary, { step: "summary", ok: false })

    const none = await place.run(["doctor", "--json"])
    assert.strictEqual(none.code, 4)
    assert.deepInclude(objects(none.stdout)[0], { step: "configuration", reason: "nothing_configured" })

    writeFile(place, "foreign", { cluster: "orders", discovery: { zookeeper: { package: "gc-zookeeper" } } })
    const foreign = await place.run(["doctor", "--config", "foreign.json", "--json"])
    assert.strictEqual(foreign.code, 5)
    assert.deepInclude(objects(foreign.stdout)[0], { step: "configuration", reason: "package_missing" })
  })
})
