import * as Field from "@gc/core/Field"
import * as Plugin from "@gc/core/Plugin"
import * as Discovery from "@gc/core/Discovery"
import { type Configuration, GcError, join, type LogEntry } from "@gc/node"
import * as Layer from "effect/Layer"
import { mkdtempSync, rmSync, writeFileSync } from "node:fs"
import { tmpdir } from "node:os"
import { join as pathOf } from "node:path"
import { assert, describe, it, onTestFinished, vi } from "vitest"
import { failureOf, joinPair, joinTest, settings } from "./support/nodes.ts"

const failure = async (given: object | string, options: object = {}): Promise<GcError> => {
  try {
    await (await join(given as Configuration, { environment: false, signals: false, ...options })).leave()
  } catch (error) {
    assert.instanceOf(error, GcError)
    return error
  }
  throw new Error("it has joined")
}

describe("join", () => {
  it("accepts an object", async () => {
    const { a, b } = await joinPair()
    assert.strictEqual(a.self.name, "a@127.0.0.1")
    assert.isTrue(a.self.self)
    assert.match(a.self.addresses.join(), /^tls:\/\/127\.0\.0\.1:\d+$/)
    assert.deepStrictEqual(
      b.members.map(({ name }) => name),
      ["b@127.0.0.1", "a@127.0.0.1"]
    )
    assert.deepStrictEqual(a.warnings, [])
  })

  it("accepts the path of a file", async () => {
    const folder = mkdtempSync(pathOf(tmpdir(), "gc-"))
    onTestFinished(() => rmSync(folder, { recursive: true }))
    const path = pathOf(folder, "gc.json")
    writeFileSync(path, JSON.stringify(settings("file")), { mode: 0o600 })
    const cluster = await join(path, { environment: false, signals: false })
    assert.strictEqual(cluster.self.name, "file@127.0.0.1")
    await cluster.leave()
    writeFileSync(path, "{ cluster }")
    const { code, message } = await failure(path)
    assert.strictEqual(code, "FileMalformed")
    assert.include(message, `${path}:1:3 is not valid JSON`)
  })

  it("reads the environment variables again each time it is called", async () => {
    onTestFinished(() => void vi.unstubAllEnvs())
    for (const name of ["first@127.0.0.1", "second@127.0.0.1"]) {
      vi.stubEnv("GC_NODE_NAME", name)
      const cluster = await joinTest(settings("a"), { environment: true })
      assert.strictEqual(cluster.self.name, name)
    }
  })

  it("stays alone without a configuration, with a warning", async () => {
    const lines: Array<LogEntry> = []
    const options = { environment: false, signals: false, log: (entry: LogEntry) => void lines.push(entry) }
    const cluster = await join(undefined, options)
    assert.deepStrictEqual(cluster.self.addresses, [])
    await cluster.leave()
    const text = "running without a cluster, because no configuration file was specified and no GC_* variables are set"
    assert.deepInclude(lines, { level: "warn", message: text })
  })

  it("says that only gcluster reads GC_CONFIG, if nothing else is set", async () => {
    vi.stubEnv("GC_CONFIG", "gc.json")
    const lines: Array<string> = []
    await (await join(undefined, { signals: false, log: ({ message }) => void lines.push(message) })).leave()
    assert.include(lines.join(), "no known GC_* variables are set; only gcluster reads GC_CONFIG")
  })

  it("logs a warning without a discovery", async () => {
    const { discovery: _, ...alone } = settings("a")
    const { warnings } = await joinTest(alone)
    assert.match(warnings.join(), /^no discovery is configured, .* add one under "discovery", such as { "epmd": {} }/)
  })

  it("lists all wrong values, and the known discoveries for an unknown one", async () => {
    const { code, message } = await failure({ node: "a", discovery: { gosip: {} } })
    assert.strictEqual(code, "ValuesInvalid")
    assert.match(message, /option "cluster" is missing: expected /)
    assert.match(message, /option "node" is "a": expected /)
    assert.match(
      message,
      /option "discovery\.gosip" is unknown: .* static, dns, gossip, epmd, postgres, redis, or one that you add to your app.s plugins; did you mean/
    )
    const text = await failure({ ...settings("a"), discovery: "epmd" })
    assert.match(
      text.message,
      /option "discovery" is a string: expected an object with entries such as { "epmd": {} }$/
    )
  })

  it.each<readonly [options: object, says: string]>([
    [{ plugin: [] }, 'option "plugin" is unknown: expected one of plugins, .*; did you mean "plugins"?'],
    [{ plugins: {} }, 'option "plugins" is an object: expected a list of plugins'],
    [{ environment: "no" }, 'option "environment" is "no": expected true or false'],
    [{ log: console }, 'option "log" is an object: expected a function that accepts { level, message }'],
    [{ signal: "SIGTERM" }, 'option "signal" is "SIGTERM": expected an AbortSignal']
  ])("refuses the options %j", async (options, says) => {
    const { code, message } = await failure(settings("a"), options)
    assert.strictEqual(code, "OptionInvalid")
    assert.match(message, new RegExp(`^${says.replaceAll(/[{}?]/g, String.raw`\$&`)}`))
  })

  it("explains why it cannot listen", async () => {
    const a = await joinTest(settings("a"))
    const port = Number(a.self.addresses[0]?.split(":").at(-1))
    const { code, message } = await failure({ ...settings("b"), transport: { tcp: { host: "127.0.0.1", port } } })
    assert.strictEqual(code, "ListenFailed")
    assert.include(message, String(port))
  })

  it("accepts third-party plugins in the plugins option, but does not load them by package name", async () => {
    const options = Field.struct({ url: Field.text({ description: "The URL." }) })
    const layer = () => Layer.succeed(Discovery.Discovery, Discovery.empty)
    const registry = Plugin.discovery({ key: "registry", options, layer })
    const configuration = { ...settings("a"), discovery: { registry: { url: "http://rosa" } } } as object
    await joinTest(configuration as Configuration, { plugins: [registry] })
    const named = { ...settings("a"), discovery: { registry: { package: "gc-discovery-registry", url: "" } } }
    const notLoaded = await failure(named)
    assert.strictEqual(notLoaded.code, "PluginUnavailable")
    assert.match(
      notLoaded.message,
      /^discovery\.registry needs the package gc-discovery-registry; .* "plugins" option$/
    )
    const { code, message } = await failure(configuration, { plugins: [registry, "gc-discovery-redis"] })
    assert.strictEqual(code, "OptionInvalid")
    assert.match(message, /^plugins\[1\] is not a plugin: expected /)
  })

  it("ends when the signal aborts", async () => {
    const before = new Error("not now")
    const joining = (signal: AbortSignal) => join(settings("a"), { environment: false, signals: false, signal })
    assert.strictEqual(await failureOf(joining(AbortSignal.abort(before))), before)
    const controller = new AbortController()
    const late = joining(controller.signal)
    controller.abort(before)
    assert.strictEqual(await failureOf(late), before)
  })
})
