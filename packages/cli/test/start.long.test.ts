import { patience } from "@gc/harness/Child"
import { freePort } from "@gc/harness/ports"
import { afterEach, assert, beforeEach, describe, it } from "vitest"
import { Place } from "./support/program.ts"

let place: Place
beforeEach(async () => {
  place = await Place.make()
})
afterEach(() => place.close())

const cookie = `hex:${"5a".repeat(32)}`

describe("gcluster start", { timeout: 2 * patience }, () => {
  it("escapes the characters in its log that a terminal would act on", async () => {
    const transport = { tcp: { host: "127.0.0.1", port: 0 } }
    place.write("gc.json", { cluster: "a\u009b2J\u202eb", node: "a@127.0.0.1", cookie, transport })
    const program = place.start(["start", "--json", "--log-level", "debug"])
    await program.event("started", "a@127.0.0.1")
    program.signal("SIGTERM")
    const { stderr } = await program.ended
    assert.include(stderr, "\\u009b2J\\u202e")
    assert.notMatch(stderr, /[\u009b\u202e]/)
  })

  it("forms a cluster of three from three files, and leaves on SIGTERM", async () => {
    const names = ["a", "b", "c"]
    const ports = await Promise.all(names.map(freePort))
    const nodes = names.map((name, index) => `${name}@127.0.0.1:${ports[index]}`)
    const programs = names.map((name, index) => {
      place.write(`${name}.json`, {
        cluster: "orders",
        node: `${name}@127.0.0.1`,
        cookie,
        transport: { tcp: { host: "127.0.0.1", port: ports[index] } },
        discovery: { static: { nodes } },
        metadata: { role: name === "a" ? "api" : "worker" }
      })
      return place.start(["start", "--config", `${name}.json`, "--json"])
    })
    for (const program of programs) {
      for (const name of names) await program.event("up", `${name}@127.0.0.1`)
    }
    const [a, b, c] = programs
    assert.ok(a && b && c)
    const seen = await b.event("up", "a@127.0.0.1")
    const started = await a.event("started", "a@127.0.0.1")
    assert.deepInclude(seen, {
      instance: started["instance"],
      generation: started["generation"],
      addresses: [`tls://127.0.0.1:${ports[0]}`],
      metadata: { role: "api" }
    })
    assert.match(String(seen["at"]), /^\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d\.\d{3}Z$/)

    c.signal("SIGTERM")
    assert.deepInclude(await c.ended, { code: 0, signal: null })
    assert.deepStrictEqual(
      c.events.filter(({ event, node }) => node === "c@127.0.0.1" && event !== "updated").map(({ event }) => event),
      ["started", "up", "leaving", "left"]
    )
    await Promise.all([a.event("left", "c@127.0.0.1"), b.event("left", "c@127.0.0.1")])
    b.signal("SIGKILL")
    assert.strictEqual((await a.event("down", "b@127.0.0.1"))["reason"], "closed")
    assert.notMatch(a.stderr, /joined the cluster|is up|has left/, "the log must not repeat the events")
  })

  it("reads everything from the environment, and prints text", async () => {
    const env = { GC_CLUSTER: "orders", GC_NODE_NAME: "a@127.0.0.1", GC_COOKIE: cookie, GC_TRANSPORT_TCP_PORT: "0" }
    const program = place.start(["start"], { ...env, GC_TRANSPORT_TCP_HOST: "127.0.0.1" })
    await program.until("started", () => /^\d\d:\d\d:\d\d started {7}a@127\.0\.0\.1 {2}tls:/m.test(program.stdout))
    program.signal("SIGINT")
    assert.strictEqual((await program.ended).code, 0)
    assert.notInclude(program.stdout + program.stderr, cookie)
  })

  it("leaves the cluster when the reader of stdout ends", async () => {
    place.write("gc.json", { cluster: "orders", cookie, transport: { tcp: { port: 0 } }, discovery: { epmd: {} } })
    const start = (name: string) => place.start(["start", "--json"], { GC_NODE_NAME: `${name}@127.0.0.1` })
    const watcher = start("b")
    const program = start("a")
    await Promise.all([program.event("up", "b@127.0.0.1"), watcher.event("up", "a@127.0.0.1")])
    program.closeOutput()
    start("c")
    await watcher.event("left", "a@127.0.0.1")
    assert.deepInclude(await program.ended, { code: 0, signal: null })
  })

  it.each([
    { second: "SIGINT", code: 130 },
    { second: "SIGTERM", code: 143 }
  ] as const)("ends at once on a second signal, $second, if leaving hangs", async ({ code, second }) => {
    place.install(
      "stubborn",
      `import * as Discovery from "@gc/core/Discovery"
       import * as Field from "@gc/core/Field"
       import * as Plugin from "@gc/core/Plugin"
       import * as Effect from "effect/Effect"
       import * as Layer from "effect/Layer"
       export const plugin = Plugin.discovery({
         key: "stubborn",
         options: Field.struct({}),
         layer: () => Layer.effect(Discovery.Discovery, Effect.as(
           Effect.addFinalizer(() => Effect.andThen(Effect.sync(() => process.stderr.write("hanging\\n")), Effect.never)),
           Discovery.empty
         ))
       })`
    )
    place.write("gc.json", {
      cluster: "orders",
      node: "a@127.0.0.1",
      cookie,
      transport: { tcp: { host: "127.0.0.1", port: 0 } },
      discovery: { stubborn: { package: "stubborn" } }
    })
    const program = place.start(["start", "--json"])
    await program.event("started", "a@127.0.0.1")
    program.signal("SIGHUP")
    await program.until("the hanging finalizer", () => program.stderr.includes("hanging"))
    program.signal(second)
    assert.deepInclude(await program.ended, { code, signal: null })
  })
})

describe("a configuration that cannot be started", () => {
  it("exits with 4 if it is missing or empty, and says where gcluster has looked", async () => {
    const absent = await place.run(["start"])
    assert.deepInclude(absent, { code: 4, stdout: "" })
    assert.include(
      absent.stderr,
      `${place.folder}/gc.json does not exist and no environment variable such as GC_CLUSTER is set`
    )

    place.write("empty.json", "{ /* later */ }")
    const empty = await place.run(["start"], { GC_CONFIG: "empty.json" })
    assert.deepInclude(empty, { code: 4, stdout: "" })
    assert.include(empty.stderr, "empty.json is empty")

    const misspelt = await place.run(["start", "-c", "orders.json"])
    assert.deepInclude(misspelt, { code: 4, stdout: "" })
    assert.include(misspelt.stderr, `${place.folder}/orders.json does not exist`)
  })

  it.each(["start", "doctor"])("isn't printed by %s if it is given in place of its path", async (command) => {
    const GC_CONFIG = JSON.stringify({ cluster: "orders", cookie: "correct horse battery staple" })
    const { code, stderr, stdout } = await place.run([command], { GC_CONFIG })
    assert.strictEqual(code, 4)
    assert.notInclude(stdout + stderr, "horse")
  })

  it("exits with 3 if it has invalid values, and lists them all", async () => {
    place.write("gc.json", {
      cluster: "",
      nodee: "a@127.0.0.1",
      cookie: "a secret that is quite long",
      refreshInterval: "soon",
      transport: { tcp: { port: 99_999 } },
      discovery: { static: { nodes: "b" } }
    })
    const { code, stderr, stdout } = await place.run(["start"])
    assert.deepStrictEqual({ code, stdout }, { code: 3, stdout: "" })
    for (const key of ["cluster", "nodee", "refreshInterval", "transport.tcp.port", "discovery.static.nodes"]) {
      assert.include(stderr, key)
    }
    assert.include(stderr, 'did you mean "node"')
    assert.notInclude(stderr, "a secret")
  })

  it("exits with 3 if it is not JSON, and prints the position of the mistake", async () => {
    place.write("gc.json", '{\n  "cluster": orders }')
    const { code, stderr } = await place.run(["start"])
    assert.strictEqual(code, 3)
    assert.include(stderr, "gc.json:2:14 is not valid JSON")
  })

  it("exits with 1 if its port is in use", async () => {
    place.write("gc.json", { cluster: "orders", cookie, transport: { tcp: { host: "127.0.0.1", port: 0 } } })
    const first = place.start(["start", "--json"], { GC_NODE_NAME: "a@127.0.0.1" })
    const [address] = (await first.event("started", "a@127.0.0.1"))["addresses"] as ReadonlyArray<string>
    const port = String(address).split(":").at(-1) ?? ""
    const second = await place.run(["start"], { GC_NODE_NAME: "b@127.0.0.1", GC_TRANSPORT_TCP_PORT: port })
    assert.strictEqual(second.code, 1)
    assert.include(second.stderr, port)
  })
})
