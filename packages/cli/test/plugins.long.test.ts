import { once } from "node:events"
import { readdirSync, readFileSync } from "node:fs"
import { createServer } from "node:http"
import type { AddressInfo } from "node:net"
import { afterEach, assert, beforeEach, describe, it, onTestFinished } from "vitest"
import { Place } from "./support/program.ts"

let place: Place
beforeEach(async () => {
  place = await Place.make()
})
afterEach(() => place.close())

const cookie = `hex:${"5a".repeat(32)}`

const source = (key: string, name = "plugin"): string => `
  import * as Discovery from "@gc/core/Discovery"
  import * as Plugin from "@gc/core/Plugin"
  import * as Field from "@gc/core/Field"
  import * as Layer from "effect/Layer"
  export const ${name} = Plugin.discovery({
    key: "${key}",
    options: Field.struct({ url: Field.text({ description: "Where the registry is." }) }),
    layer: () => Layer.succeed(Discovery.Discovery, Discovery.empty)
  })`

const plain = (options: string): string => `
  const list = () => [{ instance: "b", addresses: ["tls://127.0.0.1:5001"] }]
  export const plugin = {
    kind: "discovery", key: "registry", plain: 2, options: ${options}, open: () => ({ announce() {}, withdraw() {}, list })
  }`

const list = `
  export const plugin = {
    kind: "discovery", key: "cloud", plain: 2, announces: false, options: { url: { type: "text", description: "The URL." } },
    open: ({ url }) => ({ list: async (cluster, { signal }) => (await fetch(url, { signal })).json() })
  }`

const configured = (discovery: object): void => {
  place.write("gc.json", { cluster: "orders", node: "a@127.0.0.1", cookie, discovery })
}

const refused = async (): Promise<string> => {
  const { code, stderr, stdout } = await place.run(["config", "check"])
  assert.deepStrictEqual({ code, stdout }, { code: 5, stdout: "" }, stderr)
  return stderr
}

describe("a plugin of another package", () => {
  it("is loaded from the package that the entry names, even if it exports only for import", async () => {
    place.install("@orders/registry", source("registry"))
    configured({ registry: { package: "@orders/registry", url: "http://rosa" } })
    const { code, stderr, stdout } = await place.run(["config", "check", "--json"])
    assert.strictEqual(code, 0, stderr)
    assert.deepInclude(JSON.parse(stdout), { discovery: [{ key: "registry", settings: { url: "http://rosa" } }] })
  })

  it("can be a registry without dependencies, whose secrets stay hidden", async () => {
    place.install("registry", plain('{ token: { type: "secret", description: "The token." } }'))
    configured({ registry: { package: "registry", token: "open sesame" } })
    const [check, discover] = await Promise.all([place.run(["config", "check"]), place.run(["discover"])])
    assert.strictEqual(check.code, 0, check.stderr)
    assert.notInclude(check.stdout, "sesame")
    assert.include(discover.stdout, "127.0.0.1:5001")
  })

  it("can be a list without dependencies, through which start, members and doctor find a node", async () => {
    let entries: ReadonlyArray<unknown> = []
    const api = createServer((_request, response) => response.end(JSON.stringify(entries)))
    await once(api.listen(0, "127.0.0.1"), "listening")
    onTestFinished(() => api.close().closeAllConnections())
    place.install("cloud", list)
    const cloud = { package: "cloud", url: `http://127.0.0.1:${(api.address() as AddressInfo).port}` }
    const transport = { tcp: { host: "127.0.0.1", port: 0 } }
    place.write("gc.json", { cluster: "orders", cookie, transport, discovery: { cloud } })
    const start = (name: string) => place.start(["start", "--json"], { GC_NODE_NAME: name })

    const { addresses } = await start("a@127.0.0.1").event("started", "a@127.0.0.1")
    entries = [{ addresses: [String(addresses).replace("tls://", "")] }]
    await start("b@127.0.0.1").event("up", "a@127.0.0.1")
    const [members, doctor] = await Promise.all([place.run(["members"]), place.run(["doctor"])])
    assert.match(members.stdout, /^b@127\.0\.0\.1 +alive/m)
    assert.strictEqual(doctor.code, 0, doctor.stdout)
    assert.match(doctor.stdout, /^ok +peer +.*\(cloud\)/m)

    entries = ["127.0.0.1:4370"]
    assert.match((await place.run(["doctor"])).stdout, /^FAILED +discovery +cloud: .*list\(\) returned no valid entry/m)
  })

  it("is refused if it has another version of the interface", async () => {
    place.install("file", 'export const plugin = { kind: "discovery", key: "file", plain: 1, async *looks() {} }')
    configured({ file: { package: "file" } })
    assert.match(await refused(), /cannot use the package file: option "plugin.plain" is 1: expected 2/)
  })

  it("is resolved next to the configuration file first, then in the working directory; relative paths work, too", async () => {
    place.install("registry", "throw new Error('the working directory')")
    place.write("etc/node_modules/registry/package.json", { name: "registry", type: "module", exports: "./main.js" })
    place.write("etc/node_modules/registry/main.js", "throw new Error('beside the file')")
    place.write("etc/local.mjs", "throw new Error('the local file')")
    place.write("etc/gc.json", {
      cluster: "orders",
      discovery: {
        registry: { package: "registry" },
        local: { package: "./local.mjs" },
        gone: { package: "./gone.mjs" }
      }
    })
    const { code, stderr } = await place.run(["config", "check", "etc/gc.json"])
    assert.strictEqual(code, 5)
    assert.include(stderr, "discovery.registry: cannot load the package registry: beside the file")
    assert.include(stderr, "discovery.local: cannot load the package ./local.mjs: the local file")
    assert.include(stderr, "discovery.gone: ")
  })

  it("offers checks to the doctor from its main module or from /doctor, and doesn't have to offer any", async () => {
    const pluginFor = (key: string) =>
      plain("{}")
        .replace('"registry"', `"${key}"`)
        .replace(/list = .*/, "list = () => []")
    const examine = 'export const examine = () => [{ about: "it", status: "failed", detail: "is broken" }]'
    place.write("file.mjs", `${pluginFor("file")}\n${examine}`)
    place.install("none", pluginFor("none"))
    place.write("node_modules/legacy/package.json", { type: "module", main: "index.js" })
    place.write("node_modules/legacy/index.js", pluginFor("legacy"))
    for (const [key, checks] of Object.entries({ split: examine, broken: 'import "./gone.js"' })) {
      const exports = { ".": "./index.js", "./doctor": "./doctor.js" }
      place.write(`node_modules/${key}/package.json`, { type: "module", exports })
      place.write(`node_modules/${key}/index.js`, pluginFor(key))
      place.write(`node_modules/${key}/doctor.js`, checks)
    }
    const packages = ["none", "legacy", "split", "broken"].map((key) => [key, { package: key }])
    const discovery = { file: { package: "./file.mjs" }, ...Object.fromEntries(packages) }
    place.write("gc.json", { cluster: "orders", transport: { tcp: { host: "127.0.0.1", port: 0 } }, discovery })
    const { code, stdout } = await place.run(["doctor", "--json"], { GC_COOKIE: cookie })
    const findings = stdout
      .trimEnd()
      .split("\n")
      .map((line) => JSON.parse(line) as Record<string, string>)
    assert.deepStrictEqual(
      findings
        .filter(({ status }) => status === "failed" || status === "skipped")
        .map(({ about, status, step }) => `${status} ${step} ${about}`),
      ["failed file it", "failed split it", "skipped discovery broken"]
    )
    assert.strictEqual(code, 1)
  })

  it("is included in the schema and the reference of the file that names it", async () => {
    place.install("@orders/registry", source("registry"))
    configured({ registry: { package: "@orders/registry", url: "http://rosa" } })
    const [schema, reference] = await Promise.all([
      place.run(["config", "schema"]),
      place.run(["config", "reference", "--json"])
    ])
    assert.include(schema.stdout, "Where the registry is.")
    assert.include(reference.stdout, '"GC_DISCOVERY_REGISTRY_URL"')
    assert.include(reference.stdout, '"GC_DISCOVERY_DNS_DOMAIN"')
  })
})

describe("a package that cannot be used", () => {
  it("is reported with one line that installs all missing packages", async () => {
    configured({ redis: { package: "gc-redis" }, nats: { package: "@orders/nats" } })
    const said = await refused()
    assert.include(said, "discovery.redis: the package gc-redis is not installed")
    assert.include(said, "npm install gc-redis @orders/nats\n")
  })

  it("is reported with the correct spelling of its key", async () => {
    configured({ gosip: {} })
    const said = await refused()
    assert.include(said, 'did you mean "gossip"?')
    assert.include(said, '{ "gosip": { "package": "…" } }')
    assert.notInclude(said, "npm install")
  })

  it("is reported with all discovery keys if none is similar", async () => {
    configured({ statisch: {} })
    const said = await refused()
    const packages = new URL("../../", import.meta.url)
    const isPublished = (name: string) =>
      !JSON.parse(readFileSync(new URL(`${name}/package.json`, packages), "utf8")).private
    const folders = readdirSync(packages).filter((name) => name.startsWith("discovery-") && isPublished(name))
    assert.isAbove(folders.length, 4)
    for (const name of folders) assert.match(said, new RegExp(`expected .*\\b${name.slice("discovery-".length)}\\b`))
  })

  it.each([
    { what: "has no plugin", code: "export const other = 1", says: 'it does not export "plugin"' },
    { what: "is a plugin of another key", code: source("another"), says: 'its "plugin" export has the key "another"' },
    {
      what: "is a plugin of another kind",
      code: 'export const plugin = { kind: "transport", key: "registry", schema: {}, layer() {} }',
      says: 'its "plugin" export has the kind "transport"'
    },
    {
      what: "has no layer",
      code: 'export const plugin = { kind: "discovery", key: "registry" }',
      says: "is missing its options or its layer"
    },
    {
      what: "is a registry with a wrong field",
      code: plain('{ url: { type: "string" } }'),
      says: 'option "plugin.options.url.type" is "string": expected "text", '
    },
    {
      what: "throws while it is loaded",
      code: "throw new Error('no licence')",
      says: "cannot load the package registry: no licence"
    },
    { what: "is not JavaScript", code: "export const plugin = (", says: "cannot load the package registry: " },
    { what: "lacks a package of its own", code: 'import "nowhere"', says: "Cannot find package 'nowhere'" }
  ])("is refused with the reason if it $what", async ({ code, says }) => {
    place.install("registry", code)
    configured({ registry: { package: "registry" } })
    const said = await refused()
    assert.match(said, /discovery\.registry: (cannot load )?the package registry[ :]/)
    assert.include(said, says)
  })
})
