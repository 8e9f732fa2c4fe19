/** Tries each discovery, security mode and Effect package on Node.js, Bun and Deno together, for the table in how-gc-is-tested.md. */
import { it } from "@effect/vitest"
import { a, dnsServer, srv, zone } from "@gc/harness/dnsServer"
import { freePort } from "@gc/harness/ports"
import { postgres } from "@gc/harness/postgres"
import { redis } from "@gc/harness/redis"
import { allRuntimes, inRuntime, type Runtime } from "@gc/harness/runtimes"
import { sized } from "@gc/harness/size"
import { folder } from "@gc/harness/start"
import * as Effect from "effect/Effect"
import { mkdtempSync, readFileSync, writeFileSync } from "node:fs"
import { join } from "node:path"
import { beforeAll, describe, expect } from "vitest"
import {
  cookie,
  dialing,
  expectFeatures,
  expectHandovers,
  expectHttp,
  type Member,
  onLoopback,
  startIn,
  startMember
} from "../test/support/members.ts"
import { makeProject, removeProject, setupTimeout } from "../test/support/project.ts"

let project = ""

beforeAll(async () => {
  project = await makeProject()
  return () => removeProject(project)
}, setupTimeout)

const startAll = (
  runtimes: ReadonlyArray<Runtime>,
  size: number,
  configuration: object
): Promise<ReadonlyArray<Member>> =>
  Promise.all(runtimes.map((runtime) => startMember(project, runtime, { size, configuration })))

/** Starts two nodes in each runtime. The second ones dial the first ones. */
const startPairs = async (runtimes: ReadonlyArray<Runtime>, configuration: object): Promise<ReadonlyArray<Member>> => {
  const listeners = await startAll(runtimes, 2 * runtimes.length, configuration)
  return [...listeners, ...(await startAll(runtimes, 2 * runtimes.length, { ...configuration, ...dialing(listeners) }))]
}

const programs = ["@gc/cli/dist/bin.js", "@gc/node/dist/bundle/gcluster.cjs"]

const gcluster = (runtime: Runtime, program: string, ...args: ReadonlyArray<string>) =>
  startIn(project, inRuntime(runtime, join(project, "node_modules", program), ...args))

/** Checks that nodes with this discovery form a cluster, and that each runtime finds all of them without joining. */
const expectFound = (discovery: object, known?: ReadonlyArray<Member>) =>
  Effect.promise(async () => {
    const members = await startAll(allRuntimes, 3 + (known?.length ?? 0), {
      discovery,
      peerExchange: known !== undefined
    })
    await expectFeatures([...(known ?? []), ...members])
    writeFileSync(join(project, "found.json"), JSON.stringify({ cluster: "runtimes", cookie, discovery }))
    for (const runtime of allRuntimes) {
      const { stderr, stdout } = await gcluster(runtime, "@gc/cli/dist/bin.js", "discover", "--config", "found.json")
        .ended
      for (const { address } of known ?? members)
        expect(stdout, `${runtime}: ${stderr}`).toContain(`:${new URL(address).port}`)
    }
    await expectHandovers([...(known ?? []), ...members])
  })

describe("nodes on Node.js, Bun and Deno", () => {
  it.live("find peers through DNS", () =>
    Effect.gen(function* () {
      const first = yield* Effect.promise(() => startAll(["node"], 4, {}))
      const records = first.map(({ address }) =>
        srv("_gc._tcp.shop.test", "web.shop.test", Number(new URL(address).port))
      )
      const server = yield* dnsServer(zone([...records, a("web.shop.test", "127.0.0.1")]))
      yield* expectFound(
        { dns: { domain: "_gc._tcp.shop.test.", type: "SRV", hostType: "ip", servers: [server.address] } },
        first
      )
    })
  )

  it.live.each(sized(["deno"], allRuntimes))("find peers through the epmd daemon of a node on %s", (runtime) =>
    Effect.gen(function* () {
      const discovery = { epmd: { port: yield* Effect.promise(freePort), hosts: ["127.0.0.1"] } }
      const [daemon] = yield* Effect.promise(() => startAll([runtime], 4, { discovery }))
      yield* expectFound(discovery, daemon && [daemon])
    })
  )

  it.live("find peers through Redis", () => Effect.flatMap(redis(), ({ url }) => expectFound({ redis: { url } })))

  it.live("find peers through PostgreSQL", () =>
    Effect.flatMap(postgres(), ({ url }) => expectFound({ postgres: { url } }))
  )
})

/** Copies a certificate of the transports' tests, its key and an authority into a folder, and returns the option `tls`. */
const copyCertificate = (name: string, authority: string, to = mkdtempSync(join(project, "tls-"))) => {
  const copy = (fixture: string, file: string): string => {
    writeFileSync(join(to, file), readFileSync(new URL(`../../transports/test/fixtures/${fixture}`, import.meta.url)), {
      mode: 0o600
    })
    return join(to, file)
  }
  return {
    certFile: copy(`${name}.pem`, "cert.pem"),
    keyFile: copy(`${name}.key`, "key.pem"),
    caFile: copy(`${authority}.pem`, "ca.pem")
  }
}

describe.for(sized(["ws"], ["tcp", "ws"]))("nodes on different runtimes, connected over %s", (key) => {
  const withCertificate = (tls: object) => ({
    security: "mtls",
    reconnect: { initial: 100, max: 1_000 },
    transport: { [key]: { ...onLoopback, tls } }
  })

  it("plain links connect all nine pairs of runtimes, and Ctrl-C makes a node leave", async () => {
    const members = await startPairs(allRuntimes, { security: "plain", transport: { [key]: onLoopback } })
    await expectFeatures(members)
    await expectHttp(members)
    await expectHandovers(members, "SIGINT")
  })

  it("certificates connect Node.js and Bun", async () => {
    const members = await startPairs(["node", "bun"], withCertificate(copyCertificate("node-a", "ca")))
    await expectFeatures(members)
    await expectHandovers(members)
  })

  it("a node on Bun uses a renewed certificate, as a listener and as a dialer", async () => {
    const [renewed, valid] = [mkdtempSync(join(project, "tls-")), withCertificate(copyCertificate("node-a", "ca"))]
    const before = await startAll(["node"], 3, valid)
    const bun = await startAll(["bun"], 3, {
      ...withCertificate(copyCertificate("foreign", "other-ca", renewed)),
      ...dialing(before)
    })
    const after = await startAll(["node"], 3, { ...valid, ...dialing(bun) })
    for (const { child } of after)
      await child.until("it has refused the certificate", () => child.stderr.includes("certificate"))
    copyCertificate("node-a", "ca", renewed)
    await expectFeatures([...before, ...bun, ...after])
  })

  it("a node on Deno says at startup that it cannot use certificates", async () => {
    await expect(startAll(["deno"], 1, withCertificate(copyCertificate("node-a", "ca")))).rejects.toThrow(
      /mtls.*Deno|Deno.*mtls/
    )
  })

  it("a killed node is down for every runtime", async () => {
    const members = await startPairs(allRuntimes, { transport: { [key]: onLoopback } })
    await expectFeatures(members)
    await expectHandovers(members, "SIGKILL")
  })
})

it("the WebSocket transport answers health checks in every runtime", async () => {
  for (const { address } of await startAll(allRuntimes, 1, { security: "plain", transport: { ws: onLoopback } })) {
    expect((await fetch(`http://${new URL(address).host}/healthz`)).status).toBe(200)
  }
})

describe("rpc and entities, over WebSocket on the app's own server", () => {
  const expectAnswers = (database: string) =>
    Effect.promise(async () => {
      const [children, seeds] = [new Array<ReturnType<typeof startIn>>(), new Array<string>()]
      for (const runtime of allRuntimes) {
        const child = startIn(
          project,
          inRuntime(runtime, join(project, "runner.mjs"), runtime, "3", database, ...seeds)
        )
        const [, address = ""] = await child.matched(/^listening (\S+)\n/m)
        children.push(child)
        seeds.push(address)
      }
      const names = allRuntimes
        .map((runtime) => `${runtime}@127.0.0.1`)
        .toSorted()
        .join(" ")
      for (const child of children) await Promise.all([child.said(`rpc ${names}\n`), child.said(`entities ${names}\n`)])
      for (const child of children) expect((await child.stop("SIGTERM", 60_000)).code, `${child.stderr}`).toBe(0)
    })

  it.live("answer from every runtime with PostgreSQL as the database", () =>
    Effect.flatMap(postgres(), ({ url }) => expectAnswers(url))
  )

  it.live("answer from every runtime with SQLite as the database", () =>
    Effect.flatMap(folder, (path) => expectAnswers(join(path, "shop.sqlite")))
  )
})

describe.for(["bun", "deno"] as const)("gcluster on %s", (runtime) => {
  it.for(sized(runtime === "bun" ? programs.slice(0, 1) : programs.slice(1), programs))(
    "runs every command of %s",
    async (program) => {
      const [member] = await startAll(["node"], 1, {})
      const settings = {
        cluster: "runtimes",
        cookie,
        transport: { tcp: onLoopback },
        ...dialing(member ? [member] : [])
      }
      writeFileSync(join(project, "gc.json"), JSON.stringify(settings))
      const run = (command: string) => gcluster(runtime, program, ...command.split(" "))
      expect((await gcluster(runtime, program, "keygen").ended).stdout).toMatch(/^hex:[\da-f]{64}\n$/)
      for (const command of ["config check", "discover", "doctor", "members", "peers", "presence", "leaders"]) {
        const { code, stderr, stdout } = await run(command).ended
        expect(code, `${command}: ${stdout}${stderr}`).toBe(0)
      }
      for (const command of ["watch", "start"]) {
        const child = run(command)
        await child.said(`${member?.name}`)
        expect((await child.stop("SIGINT", 60_000)).signal).not.toBe("SIGKILL")
      }
      const [page = ""] = await run("ui --port 0").matched(/http:\/\/127\.0\.0\.1:\d+\//)
      expect(await (await fetch(page)).text()).toContain("<script>")
    }
  )
})
