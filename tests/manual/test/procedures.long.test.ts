/** Follows those procedures of the manual that can fail in silence, with the pages' code and settings, and checks their outcome. */
import { assert, describe, it } from "@effect/vitest"
import { freePort, freePorts } from "@gc/harness/ports"
import { folder, start, type Started } from "@gc/harness/start"
import { until } from "@gc/harness/until"
import * as Gc from "@gc/node"
import * as Effect from "effect/Effect"
import { readFileSync, statSync } from "node:fs"
import { join } from "node:path"
import { serveHttp } from "@gc/harness/http"
import { meetWithLayers, sharedCookie, startProject } from "./support/project.ts"
import { codeOf, root } from "@gc/harness/markdown"

const read = (...path: ReadonlyArray<string>): string => readFileSync(join(...path), "utf8")

/** The first block of a page that contains this code. */
const blockWith = (page: string, language: string, part: string): string =>
  codeOf(page, language).find((code) => code.includes(part)) ?? assert.fail(`no block of ${page} contains ${part}`)

/** Replaces a part of an example, and fails if the example doesn't contain it. */
const replaced = (code: string, part: string | RegExp, replacement: string): string => {
  const result = code.replace(part, replacement)
  assert(result !== code, `the example doesn't contain ${part}`)
  return result
}

/** Waits until a node prints `met`, or logs the reason for which it was refused, and returns that word. */
const outcomeOf = (app: Started) =>
  app.until(
    "it had met a node or was refused",
    ({ stderr, stdout }) => /^met$|not_admitted|wrong_cookie|other_cluster/m.exec(stdout + stderr)?.[0]
  )

/** Code for `@gc/node` that prints `met` once another node has joined. */
const meetWith = (call: string) => `
  import { join } from "@gc/node"
  await (await ${call}).awaitMembers(2)
  console.log("met")`

const listOf = (ports: ReadonlyArray<number>) => ports.map((port) => `127.0.0.1:${port}`)

describe("the steps for certificates", () => {
  const readme = "packages/transport-tcp/README.md"
  const apps = {
    "a file": (edit: (code: string) => string, port: number) => ({
      "gc.json": replaced(
        edit(blockWith(readme, "json", "mtls")),
        '"advertise"',
        `"host": "127.0.0.1", "port": ${port}, $&`
      ),
      "main.ts": meetWith('join("gc.json")')
    }),
    layers: (edit: (code: string) => string, port: number) => ({
      "cluster.ts": replaced(
        edit(blockWith(readme, "typescript", "mtls")),
        "advertise",
        `host: "127.0.0.1", port: ${port}, $&`
      ),
      "main.ts": meetWithLayers
    })
  }

  it.live.each([
    { form: "a file", transport: "tcp" },
    { form: "a file", transport: "ws" },
    { form: "layers", transport: "tcp" },
    { form: "layers", transport: "ws" }
  ] as const)("connect two hosts that share no cookie, with $form and $transport", ({ form, transport }) =>
    Effect.gen(function* () {
      const commands = blockWith("docs/deploy/certificates.md", "sh", "openssl")
      const authority = yield* folder
      const ports = yield* Effect.promise(() => freePorts(2))
      const nodes: Array<Started> = []
      for (const [index, port] of ports.entries()) {
        // The commands run again for the second host, which must not replace the authority that the first one trusts.
        const { code, stderr } = yield* (yield* start(["sh", "-ec", commands], { cwd: authority })).ended
        assert.strictEqual(code, 0, stderr)
        const host = `web-${index + 1}`
        for (const key of ["ca.key", `${host}.key`]) assert.strictEqual(statSync(join(authority, key)).mode & 0o077, 0)

        const forHost = (example: string) =>
          example
            .replaceAll("web-1", host)
            .replaceAll("tcp", transport)
            .replace("10.0.0.7:4370", `127.0.0.1:${ports[0]}`)
            .replace("10.0.0.8:4370", `127.0.0.1:${ports[1]}`)
            .replace("10.0.0.7", "127.0.0.1")
        const copies = {
          "ca.pem": read(authority, "ca.pem"),
          "node.pem": read(authority, `${host}.pem`),
          "node.key": read(authority, `${host}.key`)
        }
        nodes.push(yield* startProject({ ...copies, ...apps[form](forHost, port) }))
      }
      for (const node of nodes) assert.strictEqual(yield* outcomeOf(node), "met")
    })
  )
})

describe("the recipe for traces with Effect", () => {
  interface Span {
    readonly name: string
    readonly spanId: string
    readonly parentSpanId?: string
  }
  interface Traces {
    readonly resourceSpans: ReadonlyArray<{
      readonly scopeSpans: ReadonlyArray<{ readonly spans: ReadonlyArray<Span> }>
    }>
  }

  it.live("sends the collector the spans of a call and its handler, and the app's logs", () =>
    Effect.gen(function* () {
      const spans: Array<Span> = []
      let logs = ""
      const collector = yield* serveHttp((request, response) => {
        let body = ""
        request.setEncoding("utf8").on("data", (text: string) => (body += text))
        request.on("end", () => {
          if (request.url === "/v1/logs") logs += body
          if (request.url === "/v1/traces") {
            const scopes = (JSON.parse(body) as Traces).resourceSpans.flatMap(({ scopeSpans }) => scopeSpans)
            spans.push(...scopes.flatMap((scope) => scope.spans))
          }
          response.end("{}")
        })
      })

      const page = "docs/deploy/observability.md"
      const [traced, layer = ""] =
        /Layer\.\w+\((\w+), OtlpLive\)/.exec(read(root, page)) ?? assert.fail("the page doesn't provide OtlpLive")
      const used = (name: string) => (name === layer ? traced : name)
      const greeter = blockWith("docs/guides/calls.md", "ts", "HelloLive")
      const end = `
        import * as Static from "@gc/discovery-static"
        import { OtlpLive } from "./otlp.ts"
        const ClusterLive = Layer.provide(Cluster.layer({ cluster: "shop" }), [Static.layer([]), Tcp.layer({ host: "127.0.0.1", port: 0 })])
        const AppLive = Layer.provide(HelloLive, ${used("ClusterLive")})
        Program.run(Effect.provide(program, ${used("AppLive")}))`
      const files = {
        "otlp.ts": replaced(blockWith(page, "ts", "OtlpLive"), /http:[^"]+/, collector),
        "main.ts": replaced(greeter, /^const ClusterLive.*/ms, end)
      }
      const app = yield* startProject(files, sharedCookie)
      yield* app.said(" greets ")
      // The exporters send what they have when the app stops.
      app.child.signal("SIGTERM")
      yield* app.ended

      const calls = spans.filter(({ name }) => name.includes("Greet"))
      const hasHandler = calls.some(({ spanId }) => calls.some(({ parentSpanId }) => parentSpanId === spanId))
      assert(hasHandler, `the collector only got these spans: ${spans.map(({ name }) => name).join(", ")}`)
      assert.include(logs, " greets ")
    })
  )
})

describe("the advice on keeping deployments apart", () => {
  it.live("lets the nodes of one preview meet, and keeps out another preview that dials them", () =>
    Effect.gen(function* () {
      const page = "docs/deploy/platforms.md"
      // The reader comes from "Run on several machines", and keeps its first layer unless this page names another.
      const [layer] = /Cluster\.layer\w*/.exec(read(root, page)) ?? ["Cluster.layer"]
      const example = blockWith("docs/deploy/several-machines.md", "ts", `${layer}(`)
      const [first = 0, second = 0, third = 0] = yield* Effect.promise(() => freePorts(3))

      const effectApp = (port: number) => ({
        "cluster.ts": example
          .replace(/^const ClusterLive/m, "export $&")
          .replace(/^Program\.run.*/m, "")
          .replaceAll(/web-\d:4370/g, `127.0.0.1:${first}`)
          .replace("port: 4370", `host: "127.0.0.1", port: ${port}`),
        "orders.cookie": sharedCookie.GC_COOKIE,
        "main.ts": meetWithLayers
      })
      const deploy = Effect.fnUntraced(function* (PR_NUMBER: string, port: number, files: Record<string, string>) {
        const script = `${blockWith(page, "sh", "GC_CLUSTER")} printf %s "$GC_CLUSTER"`
        const { stdout } = yield* (yield* start(["sh", "-c", script], { env: { PR_NUMBER } })).ended
        return yield* startProject(files, {
          ...sharedCookie,
          GC_CLUSTER: stdout,
          GC_DISCOVERY_STATIC_NODES: `127.0.0.1:${first}`,
          GC_TRANSPORT_TCP_HOST: "127.0.0.1",
          GC_TRANSPORT_TCP_PORT: `${port}`
        })
      })

      yield* deploy("1", first, effectApp(first))
      const other = yield* deploy("2", second, effectApp(second))
      const same = yield* deploy("1", third, { "main.ts": meetWith("join()") })
      assert.notStrictEqual(yield* outcomeOf(other), "met")
      assert.strictEqual(yield* outcomeOf(same), "met")
    })
  )
})

describe("the guide's example of admit", () => {
  it.live("lets its own nodes meet, and refuses a node with another name", () =>
    Effect.gen(function* () {
      const port = yield* Effect.promise(freePort)
      // An IP address stands in for the domain, so that no name server is needed.
      const example = blockWith("docs/guides/discovery.md", "ts", "admit")
      const local = replaced(example, /domain: "[^"]+"/, `domain: "127.0.0.1", port: ${port}`)
      const startHost = (host: string, ownPort: number) =>
        startProject(
          {
            "cluster.ts": replaced(local, /Tcp\.layer\(\)/, `Tcp.layer({ host: "127.0.0.1", port: ${ownPort} })`)
              .replace(/@10\.1\.[\d.]+/, `@${host}`)
              .replace('"10.1."', '"127.0."'),
            "main.ts": meetWithLayers
          },
          sharedCookie
        )
      yield* startHost("127.0.0.1", port)
      assert.strictEqual(yield* outcomeOf(yield* startHost("127.0.0.2", 0)), "met")

      const configuration = JSON.stringify({
        cluster: "orders",
        transport: { tcp: { host: "127.0.0.1", port: 0 } },
        discovery: { static: { nodes: listOf([port]) } }
      })
      const stranger = yield* startProject({ "main.ts": meetWith(`join(${configuration})`) }, sharedCookie)
      assert.strictEqual(yield* outcomeOf(stranger), "not_admitted")
    })
  )
})

describe("the deploys that switch from TCP to WebSocket", () => {
  it.live("keep three nodes in one cluster after every restart", () =>
    Effect.gen(function* () {
      const rows = read(root, "packages/transport-ws/README.md").matchAll(/^\| (.+) \| `(\{.+\})` \| (\d+) \|$/gm)
      const steps = Array.from(rows, ([, name, json = "", listed]) => ({
        name,
        transports: Object.entries(JSON.parse(json) as Record<string, { port?: number }>),
        listed: Number(listed)
      }))
      const keys = steps.map(({ transports }) => transports.map(([key]) => key))
      assert.deepStrictEqual([keys[0], keys.at(-1)], [["tcp"], ["ws"]])

      // Each port on the page stands for three free ones, since the nodes share a machine.
      const ports = new Map<number, ReadonlyArray<number>>()
      const portsFor = async (port = 4370) => {
        const free = ports.get(port) ?? (await freePorts(3))
        ports.set(port, free)
        return free
      }
      const startNode = async (index: number, { listed, transports }: (typeof steps)[number]) => {
        const transport: Record<string, object> = {}
        for (const [key, options] of transports)
          transport[key] = { ...options, host: "127.0.0.1", port: (await portsFor(options.port))[index] }
        const discovery = { static: { nodes: listOf(await portsFor(listed)) } }
        return Gc.join(
          { cluster: "orders", cookie: sharedCookie.GC_COOKIE, transport, discovery },
          { environment: false, signals: false, log: () => {} }
        )
      }

      const nodes: Array<Gc.Cluster> = []
      yield* Effect.addFinalizer(() => Effect.promise(() => Promise.all(nodes.map((node) => node.leave()))))
      const isWhole = () =>
        nodes.every(({ members }) => nodes.every(({ self }) => members.some(({ name }) => name === self.name)))
      for (const step of steps) {
        for (const index of [0, 1, 2]) {
          yield* Effect.promise(async () => {
            await nodes[index]?.leave()
            nodes[index] = await startNode(index, step)
          })
          yield* until(`all nodes see each other after node ${index} has started in "${step.name}"`, isWhole)
        }
      }
    })
  )
})
