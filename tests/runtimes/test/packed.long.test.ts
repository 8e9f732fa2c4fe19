/** What every commit has to do on Bun and Deno. interop/matrix.test.ts tries the rest. */
import { aaaa, dnsServer, zone } from "@gc/harness/dnsServer"
import { inside, ipBatch, makeNamespace, unavailable } from "@gc/harness/namespaces"
import { allRuntimes, executables, inRuntime } from "@gc/harness/runtimes"
import { zeroPatterns } from "@gc/harness/zeroPatterns"
import * as Effect from "effect/Effect"
import { mkdirSync, mkdtempSync, writeFileSync } from "node:fs"
import { tmpdir } from "node:os"
import { dirname, join } from "node:path"
import { beforeAll, describe, expect, it, onTestFinished } from "vitest"
import {
  cookie,
  dialing,
  expectFeatures,
  expectHandovers,
  expectHttp,
  onLoopback,
  startIn,
  startMember
} from "./support/members.ts"
import { makeProject, removeProject, setupTimeout } from "./support/project.ts"

let project = ""

beforeAll(async () => {
  project = await makeProject()
  return () => removeProject(project)
}, setupTimeout)

describe("a cluster with the default security", () => {
  it.for(["tcp", "ws"])("links all nine pairs of Node.js, Bun and Deno over %s, and has every feature", async (key) => {
    const startAll = (configuration: object) =>
      Promise.all(
        allRuntimes.map((runtime) =>
          startMember(project, runtime, {
            size: 6,
            configuration: { transport: { [key]: onLoopback }, ...configuration }
          })
        )
      )
    const listeners = await startAll({})
    const members = [...listeners, ...(await startAll(dialing(listeners)))]
    await expectFeatures(members)
    await expectHttp(listeners)
    await expectHandovers(members)
  })
})

describe.for(["bun", "deno"] as const)("an app on %s that first joins inside a request", (runtime) => {
  const ways = ["node", "effect", "import", ...(runtime === "deno" ? ["require"] : [])]
  it.for(ways)("runs its handlers outside every AsyncLocalStorage (%s)", async (way) => {
    const { stderr, stdout } = await startIn(project, inRuntime(runtime, join(project, "context.mjs"), way)).ended
    expect(stdout + stderr).toContain("the handlers see nobody and nobody.")
    expect(stdout + stderr).not.toContain("AsyncLocalStorage")
  })
})

describe.for(allRuntimes)("a socket on %s", (runtime) => {
  it("emits no chunk whose buffer gc would free although another chunk uses it", async () => {
    const files = ["pem", "key"].map((end) =>
      join(import.meta.dirname, `../../transports/test/fixtures/fallback.${end}`)
    )
    const { stderr, stdout } = await startIn(project, inRuntime(runtime, join(project, "chunks.mjs"), ...files)).ended
    expect(stdout + stderr).toMatch(/^0 of \d+ chunks share their buffer$/m)
  })
})

describe.for(["bun", "deno"] as const)("the DNS resolver on %s", (runtime) => {
  it("spells an IPv6 address as in RFC 5952 for every pattern of zero groups", async () => {
    const records = zeroPatterns.map(({ full }) => aaaa("web.shop", full))
    const lookUp = Effect.flatMap(dnsServer(zone(records)), ({ address }) =>
      Effect.promise(
        () => startIn(project, inRuntime(runtime, join(project, "resolve.mjs"), address, "web.shop.")).ended
      )
    )
    const { stderr, stdout } = await Effect.runPromise(Effect.scoped(lookUp))
    expect(stdout.trim().split("\n"), `${stderr}`).toEqual(zeroPatterns.map(({ canonical }) => canonical))
  })
})

/** Runs a test in a network namespace with two networks. The default route leads to the second one. */
const withTwoNetworks = (test: (prefix: ReadonlyArray<string>) => Promise<void>): Promise<void> =>
  Effect.runPromise(
    Effect.scoped(
      Effect.flatMap(makeNamespace, (namespace) => {
        const network = (number: number) => [
          `link add eth${number} up type veth peer name peer${number}`,
          `link set peer${number} up`,
          `address add 10.${number}.0.2/24 dev eth${number}`
        ]
        ipBatch(namespace, [...network(1), ...network(2), "route add default via 10.2.0.1"])
        return Effect.promise(() => test(inside(namespace)))
      })
    )
  )

describe("on a machine with two networks", () => {
  it("each runtime advertises the default route's address first, and hears the beacons of the others", (context) => {
    const reason = unavailable()
    context.skip(reason !== undefined, reason)
    return withTwoNetworks(async (prefix) => {
      const discovery = { gossip: { interval: 200 } }
      const configuration = { discovery, transport: { tcp: { port: 0 } } }
      const members = await Promise.all(
        allRuntimes.map((runtime) => startMember(project, runtime, { size: 3, configuration, prefix }))
      )
      for (const { address } of members) expect(address).toMatch(/^tls:\/\/10\.2\.0\.2:/)
      await expectFeatures(members)
      for (const { child } of members)
        expect(child.stderr).not.toMatch(/ignored a beacon|cannot use some interfaces|no network/)
      // A link needs only one of its ends to hear the other. This command sends no beacons and dials nobody.
      writeFileSync(join(project, "gossip.json"), JSON.stringify({ cluster: "runtimes", cookie, discovery }))
      const program = join(project, "node_modules/@gc/node/dist/bundle/gcluster.cjs")
      await Promise.all(
        allRuntimes.map((runtime) => {
          const command = [
            ...prefix,
            ...inRuntime(runtime, program, "discover", "--for", "1s", "--config", "gossip.json")
          ]
          const unheard = async () => {
            const { stdout } = await startIn(project, command).ended
            return members.map(({ name }) => name).filter((name) => !stdout.includes(name))
          }
          return expect
            .poll(unheard, { timeout: 120_000, message: `the nodes that ${runtime} has not heard` })
            .toEqual([])
        })
      )
    })
  })
})

/** Writes a project with a discovery of its own, which only `import` can load. Its copy of effect must not be loaded. */
const projectWithPlugin = (address: string): string => {
  const folder = mkdtempSync(join(tmpdir(), "gc-plugin-"))
  onTestFinished(() => removeProject(folder))
  const files = {
    "node_modules/effect/package.json": JSON.stringify({ name: "effect", exports: { "./*": "./index.js" } }),
    "node_modules/effect/index.js": 'throw new Error("the second copy of effect was loaded")',
    "node_modules/seeds/package.json": JSON.stringify({
      name: "seeds",
      type: "module",
      exports: { import: "./index.js" }
    }),
    "node_modules/seeds/index.js": 'import "effect/Option"\nexport { plugin } from "./plain.js"',
    "node_modules/seeds/plain.js": `export const plugin = {
      kind: "discovery", key: "seeds", plain: 2, options: {},
      open: () => ({ announce() {}, withdraw() {}, list: () => [{ instance: "${"0".repeat(32)}", addresses: ["${address}"] }] })
    }`
  }
  for (const [path, text] of Object.entries(files)) {
    mkdirSync(dirname(join(folder, path)), { recursive: true })
    writeFileSync(join(folder, path), text)
  }
  return folder
}

describe.for(["bun", "deno"] as const)("gcluster on %s", (runtime) => {
  it("loads the plugins that a configuration names, and lists the members", async () => {
    const member = await startMember(project, "node", { size: 1, configuration: {} })
    const folder = projectWithPlugin(member.address)
    const run = (program: string, name: string) => {
      const file = `${name.replace(/\W/g, "")}.json`
      writeFileSync(
        join(folder, file),
        JSON.stringify({ cluster: "runtimes", cookie, discovery: { seeds: { package: name } } })
      )
      return startIn(folder, inRuntime(runtime, join(project, "node_modules", program), "members", "--config", file))
        .ended
    }
    const [byName, byPath, missing] = await Promise.all([
      run("@gc/cli/dist/bin.js", "seeds"),
      run("@gc/node/dist/bundle/gcluster.cjs", "./node_modules/seeds/plain.js"),
      run("@gc/cli/dist/bin.js", "@gc/discovery-absent")
    ])
    for (const outcome of [byName, byPath])
      expect(outcome, `${outcome.stderr}`).toMatchObject({ code: 0, stdout: expect.stringContaining(member.name) })
    expect(missing.stderr).toContain("the package @gc/discovery-absent is not installed")
  })
})

describe("a node on Deno", () => {
  const needed = ["net", "read", "write", "env", "sys"]
  const start = (permissions: ReadonlyArray<string>) => {
    const home = mkdtempSync(join(project, "home-"))
    const flags = ["--no-prompt", "--cached-only", ...permissions.map((name) => `--allow-${name}`)]
    return startIn(home, [executables.deno, "run", ...flags, join(project, "join.mjs")])
  }

  it("starts with the permissions that the manual lists", async () => {
    expect(await start(needed).ended).toMatchObject({ code: 0, stdout: expect.stringContaining("joined\n") })
  })

  it.for(needed)("names --allow-%s if that permission is missing", async (missing) => {
    const { stderr } = await start(needed.filter((name) => name !== missing)).ended
    expect(stderr).toContain(`--allow-${missing}`)
  })

  it("explains that it cannot create the cookie, instead of passing on Deno's own error", async () => {
    const { stderr } = await start(needed.filter((name) => name !== "write")).ended
    expect(stderr).toContain("it does not exist and cannot be created")
  })
})
