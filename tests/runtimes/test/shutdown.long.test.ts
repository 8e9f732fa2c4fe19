/** Each kind of server gets SIGTERM while every kind of work is in progress. The test decides when each piece of that work can end. */
import { Child, node } from "@gc/harness/Child"
import { inRuntime, installRuntimes, offline, type Runtime } from "@gc/harness/runtimes"
import { join } from "@gc/node"
import { buffer, text } from "node:stream/consumers"
import { setTimeout as sleep } from "node:timers/promises"
import { beforeAll, describe, expect, it, onTestFinished, vi } from "vitest"
import { clientOf, isRefused, runDevice } from "./support/clients.ts"
import { setupTimeout } from "./support/project.ts"

const cookie = `hex:${"5a".repeat(32)}`

/** It is long enough for a busy machine, and so long that a server which waits it out fails the test. */
const closeTimeout = 60_000

const patience = { timeout: closeTimeout / 2 }

/** How long a piece of work goes on after the step before it, in milliseconds. A server that doesn't wait for it has moved on by then. */
const overrun = 200

const plain = ["http", "https", "http2", "h2c"]

const servers: ReadonlyArray<[string, Runtime]> = [
  ...[...plain, "express", "fastify", "hono", "nest", "socket.io", "effect"].map(
    (kind) => [kind, "node"] as [string, Runtime]
  ),
  ...(["bun", "deno"] as const).flatMap((runtime) =>
    [...plain, "socket.io"].map((kind) => [kind, runtime] as [string, Runtime])
  )
]

/** Starts an app, and the node whose answers its work waits for. */
const start = async (kind: string, runtime: Runtime) => {
  const cluster = await join(
    {
      cluster: "servers",
      cookie,
      detector: "wan",
      drainTimeout: 0,
      transport: { tcp: { host: "127.0.0.1", port: 0 } },
      discovery: { static: { nodes: [] } }
    },
    { environment: false, log: () => {}, signals: false }
  )
  onTestFinished(() => cluster.leave())
  const keys = await cluster.registry<string, string>("keys")
  const waiting = new Map<string, (answer: string) => void>()
  const step = (name: string) => new Promise<string>((resolve) => waiting.set(name, resolve))
  keys.hold("test", step)
  const begun = (name: string) => vi.waitFor(() => expect([...waiting.keys()]).toContain(name), patience)
  const finish = async (name: string) => {
    await begun(name)
    await sleep(overrun)
    waiting.get(name)?.("done")
  }
  const ends: Array<string> = []
  cluster.on("left", () => ends.push("left")).on("down", () => ends.push("down"))

  const program = new URL(`servers/${kind === "effect" ? "effect" : "node"}.mjs`, import.meta.url)
  const args = [kind, cluster.self.addresses[0] as string, String(closeTimeout)]
  const command = runtime === "node" ? node(program, ...args) : inRuntime(runtime, program, ...args)
  const child = new Child(command, { name: kind, env: { ...offline, GC_COOKIE: cookie } })
  onTestFinished(async () => void (await child.kill()))
  const port = Number((await child.matched(/^port (\d+)\n/m))[1])
  return { begun, child, ends, finish, keys, port, step }
}

beforeAll(installRuntimes, setupTimeout)

describe("a shutdown", () => {
  it.for(servers)("finishes all work in progress with %s on %s", async ([kind, runtime]) => {
    const { begun, child, ends, finish, keys, port, step } = await start(kind, runtime)
    let hasGoaway = false
    const post = clientOf(kind, port, () => (hasGoaway = true))
    const ask = (route: string) => {
      const { body, response } = post(route)
      body.end("-")
      return response
    }
    // HTTP/2 without TLS has no upgrades.
    const hasDevice = kind !== "h2c"
    const device = hasDevice ? runDevice(kind, port, step) : undefined
    const command = hasDevice ? keys.call("device", "command").catch(({ code }) => code) : undefined
    const request = ask("request").then(text)
    const stream = ask("stream").then(text)
    const upload = post("upload")
    upload.body.write("first ")
    const download = await ask("download")
    expect(await ask("background").then(text)).toBe("accepted")
    await child.said("uploading")
    for (const name of ["request", "stream", "background", ...(hasDevice ? ["command"] : [])]) await begun(name)

    child.signal("SIGTERM")
    await child.said("draining")
    const acknowledgement = device?.emit?.("event")
    if (acknowledgement !== undefined) await begun("event")
    await sleep(overrun)
    if (hasDevice) await finish("command")
    // Effect's server only closes after the holds have ended, and those first wait for the requests.
    if (kind !== "effect") await vi.waitUntil(() => isRefused(port), patience)
    await Promise.all([finish("request"), finish("stream")])
    upload.body.end("last")
    const results = {
      command: await command,
      request: await request,
      stream: await stream,
      upload: await upload.response.then(text),
      download: (await buffer(download)).length
    }
    await vi.waitUntil(() => isRefused(port), patience)
    const events = acknowledgement === undefined ? [] : ["event"]
    for (const name of ["background", "saved", ...events, ...(hasDevice ? ["offline"] : [])]) await finish(name)
    const { code, signal, stderr, stdout } = await child.endWithin(patience.timeout)
    await vi.waitUntil(() => ends.length > 0, patience)

    expect({
      ...results,
      acknowledgement: await acknowledgement,
      closeCode: await device?.closeCode,
      hasGoaway,
      end: [signal ?? code, ...ends],
      warnings: `${stdout}${stderr}`.match(/^(?!.*the event loop).*(WARN|ERROR).*$/gim) ?? []
    }).toEqual({
      command: hasDevice ? "done" : undefined,
      request: "done",
      stream: "first done",
      upload: "first last",
      download: 20_000_000,
      acknowledgement: kind === "socket.io" ? "done" : undefined,
      closeCode: hasDevice ? (kind === "effect" ? 1001 : 1012) : undefined,
      hasGoaway: kind === "http2" || kind === "h2c",
      end: [kind === "effect" ? 0 : "SIGTERM", "left"],
      warnings: []
    })
  })
})
