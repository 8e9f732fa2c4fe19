/**
 * Uses the packages of gc as an author and a user of a third-party discovery do: installed from tarballs, outside of the repository.
 * With the same tarballs, it also follows the manual from Install to an image.
 */
import {
  cpSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  realpathSync,
  rmSync,
  symlinkSync,
  writeFileSync
} from "node:fs"
import { tmpdir } from "node:os"
import { basename, join } from "node:path"
import { fileURLToPath } from "node:url"
import { afterAll, assert, beforeAll, describe, it, onTestFinished } from "vitest"
import { lastRelease } from "../../../tests/harness/src/lastRelease.ts"
import { tarballs as allTarballs } from "../../../tests/harness/src/packed.ts"
import { sized } from "../../../tests/harness/src/size.ts"
import { type Etcd, startEtcd } from "../template/test/server.ts"
import { type Program, run, start } from "./commands.ts"
import { blocksOf, buildImage, follow, sectionOf } from "./manual.ts"

const root = fileURLToPath(new URL("../../..", import.meta.url))
const app = fileURLToPath(new URL("..", import.meta.url))
const discoveries = ["discovery-dns", "discovery-epmd", "discovery-static"]
const packed = ["core", "testkit", "transport-tcp", "cli", "ui", "node", ...discoveries]

let place = ""
let tarballs: Readonly<Record<string, string>> = {}

beforeAll(async () => {
  place = mkdtempSync(join(tmpdir(), "gc-stranger-"))
  const all = await allTarballs()
  tarballs = Object.fromEntries(Object.entries(all).filter(([name]) => packed.includes(name)))
}, 300_000)

afterAll(() => rmSync(place, { recursive: true, force: true }))

/** Creates a folder in which npm can install packages of gc only from tarballs. */
const makeFolder = (name: string) => {
  const folder = join(place, name)
  mkdirSync(folder)
  // npm also requests optional peers, and continues without a reply: keep that wait short.
  const settings = ["@gc:registry=http://127.0.0.1:1/", "fetch-retry-mintimeout=100", "fetch-retry-maxtimeout=1000"]
  writeFileSync(join(folder, ".npmrc"), settings.join("\n"))
  return folder
}

const tarballsOf = (...names: ReadonlyArray<string>) => names.map((name) => tarballs[name] ?? name)

/** Copies all tarballs into a new folder, which stands for `~/gc-packages`. */
const copyTarballs = () => {
  const folder = mkdtempSync(join(place, "gc-packages-"))
  for (const tarball of Object.values(tarballs)) cpSync(tarball, join(folder, basename(tarball)))
  return folder
}

/** Checks the types of a copy of the template, and runs its tests, or only those in `files`. */
const develop = async (folder: string, ...files: ReadonlyArray<string>) => {
  await run(folder, 60, "npm", "run", "check")
  assert.match(await run(folder, 200, "npm", "test", "--", ...files), /Tests +\d+ passed \| \d+ skipped/)
}

// The conformance suite spends most of its time waiting, so all copies run it at once.
describe("the template for a discovery package", { concurrent: true, timeout: 340_000 }, () => {
  let author = ""

  beforeAll(async () => {
    author = makeFolder("author")
    const isOwn = (path: string) => !["node_modules", "dist"].includes(basename(path))
    cpSync(join(app, "template"), author, { recursive: true, filter: isOwn })
    const [commands = ""] = blocksOf(sectionOf("guides/publish-a-discovery.md", "Create a package"))
    await follow(author, copyTarballs(), commands.match(/^.*\.tgz.*\n/gm)?.join("") ?? "")
  }, 200_000)

  it("has every tarball of its lockfile in git, so that a fresh clone can install them", async () => {
    await run(author, 60, "git", "init")
    const files = await run(author, 60, "git", "ls-files", "--others", "--exclude-per-directory=.gitignore")
    const needed = readFileSync(join(author, "package-lock.json"), "utf8").match(/(?<="file:)[^"]+/g) ?? []
    assert.isNotEmpty(needed)
    assert.includeMembers(files.split("\n"), needed)
  })

  it("passes the conformance suite without changes, and can be packed", async () => {
    await develop(author)
    assert.notInclude(await run(author, 60, "npm", "pack"), "vendor/")
  })

  // This copy borrows the installed packages. scripts/test/discoveryTemplate.test.mjs checks that its own would install too.
  it("still compiles and passes the conformance suite as it was in the last release", async () => {
    const { commit, version } = lastRelease
    const folder = makeFolder(version)
    const archive = join(place, `${version}.tar`)
    await run(root, 60, "git", "archive", `--output=${archive}`, `${commit}:apps/third-party-discovery/template`)
    await run(folder, 60, "tar", "-xf", archive)
    symlinkSync(join(author, "node_modules"), join(folder, "node_modules"))
    await develop(folder, "test/suite.test.ts")
  })
})

/** Creates a project with that package, and returns its folder and the names of all packages in it. */
const install = async (name: string, ...packages: ReadonlyArray<string>) => {
  const folder = makeFolder(name)
  writeFileSync(join(folder, "package.json"), JSON.stringify({ name: "orders", private: true, type: "module" }))
  const own = join(place, "author", "gc-discovery-etcd-0.1.0.tgz")
  await run(folder, 180, "npm", "install", own, ...tarballsOf(...packages))
  const modules = join(folder, "node_modules/")
  const tree = (await run(folder, 60, "npm", "ls", "--all", "--parseable")).split("\n")
  return { folder, names: tree.filter((line) => line.startsWith(modules)).map((line) => line.slice(modules.length)) }
}

/** Checks the types of files in a project, with the compiler of the author. */
const compile = (folder: string, ...args: ReadonlyArray<string>) => {
  const author = join(place, "author", "node_modules")
  const options = [
    "--noEmit",
    "--strict",
    "--module",
    "nodenext",
    "--typeRoots",
    join(author, "@types"),
    "--types",
    "node"
  ]
  return run(folder, 120, join(author, ".bin", "tsc"), ...options, ...args)
}

describe("the discovery package that is built from the template", () => {
  const started: Array<Program> = []
  const folders = { promises: "", effect: "" }
  let etcd: Etcd

  beforeAll(async () => {
    etcd = await startEtcd()
    return etcd.stop
  })

  afterAll(async () => {
    for (const program of started) await program.end("SIGKILL")
  })

  const configure = (folder: string, discovery: object) =>
    writeFileSync(join(folder, "gc.json"), JSON.stringify({ cluster: "orders", discovery, transport: { tcp: {} } }))

  const env = (name: string) => ({
    ETCD_URL: etcd.url,
    GC_NODE_NAME: `${name}@127.0.0.1`,
    GC_COOKIE: `hex:${"7b".repeat(32)}`,
    GC_REFRESH_INTERVAL: "500 millis",
    GC_TRANSPORT_TCP_HOST: "127.0.0.1",
    GC_TRANSPORT_TCP_PORT: "0",
    GC_PEER_EXCHANGE: "false"
  })

  const gcluster = (folder: string, name: string, ...args: ReadonlyArray<string>) =>
    start(started, folder, join(folder, "node_modules", ".bin", "gcluster"), args, env(name))

  it(
    "installs without Effect in a project with @gc/node, where its options are typed",
    { timeout: 320_000 },
    async () => {
      const { folder, names } = await install("promises", "node")
      folders.promises = folder
      assert.deepStrictEqual(
        names.filter((name) => /gc|effect/.test(name)),
        ["@gc/node", "gc-discovery-etcd"]
      )
      writeFileSync(join(folder, "join.ts"), programs.join)
      await compile(folder, "join.ts")
    }
  )

  it("adds no other packages to a project with Effect, where its options are typed", { timeout: 320_000 }, async () => {
    const { folder, names } = await install("effect", "effect@4.1.0", "core", "transport-tcp", "cli", "ui")
    folders.effect = folder
    const core = ["@gc/core", "@exodus/bytes", "@humanwhocodes/momoa", "leven"]
    assert.sameMembers(names, [...core, "@gc/cli", "@gc/transport-tcp", "@gc/ui", "effect", "gc-discovery-etcd"])
    writeFileSync(join(folder, "layer.ts"), programs.layer)
    writeFileSync(join(folder, "file.ts"), programs.file)
    await compile(folder, "--skipLibCheck", "layer.ts", "file.ts")
    // Its declarations mention @gc/node, which this project lacks.
    await compile(folder, "node_modules/gc-discovery-etcd/dist/index.d.ts")
  })

  it(
    "connects nodes started by join(), a layer, a configuration file, and the gcluster of @gc/node and @gc/cli",
    { timeout: 240_000 },
    async () => {
      const { effect, promises } = folders
      for (const folder of [effect, promises])
        configure(folder, { etcd: { package: "gc-discovery-etcd", url: etcd.url } })
      const nodes = {
        join: start(started, promises, process.execPath, ["join.ts"], env("join")),
        bundled: gcluster(promises, "bundled", "start"),
        layer: start(started, effect, process.execPath, ["layer.ts"], env("layer")),
        file: start(started, effect, process.execPath, ["file.ts"], env("file")),
        cli: gcluster(effect, "cli", "start")
      }
      for (const [own, node] of Object.entries(nodes)) {
        for (const name of Object.keys(nodes).filter((each) => each !== own))
          await node.prints(new RegExp(`up +${name}@127`, "i"))
      }
      assert.strictEqual(await etcd.count("gc/orders"), 5)
      for (const node of Object.values(nodes)) await node.end("SIGTERM")
      assert.strictEqual(await etcd.count("gc/orders"), 0)
    }
  )

  it(
    "works in a project with @gc/node beside a plugin that uses Effect, once @gc/cli is installed too",
    { timeout: 300_000 },
    async () => {
      const folder = folders.promises
      writeFileSync(join(folder, "empty.js"), programs.effectPlugin)
      configure(folder, { etcd: { package: "gc-discovery-etcd", url: etcd.url }, empty: { package: "./empty.js" } })
      await gcluster(folder, "a", "config", "check").prints(/cannot load packages that use Effect; install effect and/)
      await run(folder, 180, "npm", "install", ...tarballsOf("effect@4.1.0", "core", "cli", "ui"))
      const program = realpathSync(join(folder, "node_modules/@gc/cli/dist/bin.js"))
      const cli = (name: string, ...args: ReadonlyArray<string>) =>
        start(started, folder, process.execPath, [program, ...args], env(name))
      // The project has no @gc/transport-tcp or @gc/discovery-dns, other than those inside @gc/node.
      const [a, reference] = [cli("a", "start"), cli("c", "config", "reference")]
      start(started, folder, process.execPath, ["join.ts"], env("b"))
      await a.prints(/up +b@127/)
      await reference.prints(/GC_DISCOVERY_DNS_DOMAIN/)
    }
  )
})

describe("an app that follows the manual from Install to an image", { timeout: 600_000 }, () => {
  const brief = [
    ["Effect", "pnpm"],
    ["plain Node", "npm"]
  ] as const
  const combinations = [
    ...brief,
    ...sized(
      [],
      [
        ["Effect", "npm"],
        ["plain Node", "pnpm"]
      ]
    )
  ]

  it.each(combinations)("builds without ~/gc-packages, and two nodes meet, with %s and %s", async (api, manager) => {
    const [project, packages] = [makeFolder(`${api} with ${manager}`), copyTarballs()]
    const [main = ""] = blocksOf(
      sectionOf("deploy/several-machines.md", "Configure the node from the environment", api)
    )
    const secrets = [".env", "orders.cookie", "ca.key"]
    writeFileSync(join(project, "package.json"), JSON.stringify({ name: "orders", type: "module" }))
    writeFileSync(join(project, "main.ts"), api === "Effect" ? main : main + programs.printEvents)
    for (const secret of secrets) writeFileSync(join(project, secret), "")

    // The first block builds the tarballs. Effect is pinned, because @gc/cli may not accept the newest version.
    const [, first = "", ...rest] = blocksOf(sectionOf("install.md", "As tarballs", api))
    const more = api === "Effect" ? "npm install ~/gc-packages/gc-{cli,ui,discovery-dns,discovery-static}-*.tgz" : ""
    // A colleague who upgrades gc runs the remaining blocks in a fresh clone.
    const steps = [first.replace(" effect ", " effect@4.1.0 "), more, "rm -r node_modules", ...rest]
    await follow(project, packages, steps.join("\n"), manager)
    assert.lengthOf(readdirSync(join(project, "vendor/gc")), api === "Effect" ? 7 : 1)
    rmSync(packages, { recursive: true })

    const image = await buildImage(project, mkdtempSync(join(place, "image-")), manager)
    rmSync(project, { recursive: true })
    assert.notMatch(image.user, /^(root|0)\b/)
    assert.strictEqual(image.command[0], "node")
    for (const secret of secrets) assert.notInclude(readdirSync(image.workdir), secret)

    const started: Array<Program> = []
    onTestFinished(async () => {
      for (const program of started) await program.end("SIGKILL")
    })
    const startNode = (name: string, peer: string) =>
      start(started, image.workdir, "env", [...image.env, ...image.command], {
        GC_CLUSTER: "orders",
        GC_NODE_NAME: `${name}@127.0.0.1`,
        GC_COOKIE: `hex:${"7b".repeat(32)}`,
        GC_DISCOVERY_STATIC_NODES: peer,
        GC_TRANSPORT_TCP_HOST: "127.0.0.1",
        GC_TRANSPORT_TCP_PORT: "0"
      })
    const a = startNode("a", "127.0.0.1:1")
    const b = startNode("b", await a.prints(/(?<=addresses:.*)127\.0\.0\.1:\d+/))
    await a.prints(/b@\S+ is up/)
    await b.prints(/a@\S+ is up/)
    await b.end("SIGTERM")
    await a.prints(/b@\S+ has left/)
  })
})

describe("a pnpm workspace that keeps the tarballs", { timeout: 600_000 }, () => {
  const section = sectionOf("install.md", "As tarballs")
  const members = ["packages/lib", "packages/api"]

  const makeWorkspace = (name: string) => {
    const workspace = makeFolder(name)
    writeFileSync(join(workspace, "package.json"), JSON.stringify({ name: "shop", private: true }))
    writeFileSync(join(workspace, "pnpm-workspace.yaml"), `packages: ${JSON.stringify(members)}`)
    for (const member of members) {
      mkdirSync(join(workspace, member), { recursive: true })
      writeFileSync(join(workspace, member, "package.json"), JSON.stringify({ name: basename(member) }))
    }
    const [core = ""] = tarballsOf("core")
    cpSync(core, join(workspace, "vendor/gc", basename(core)))
    return workspace
  }

  it("has one copy of gc in its image, if it follows the advice for workspaces", async () => {
    const workspace = makeWorkspace("workspace")
    const add = /`(pnpm add \S+\.tgz)`/.exec(section)?.[1]?.replace("VERSION", "*")
    assert.isDefined(add)
    for (const member of members)
      await run(join(workspace, member), 180, "sh", "-c", `${add} effect@4.1.0 --store-dir ../../../store`)
    const { workdir } = await buildImage(workspace, mkdtempSync(join(place, "image-")), "pnpm")
    const [ofLib, ofApi] = members.map((member) => realpathSync(join(workdir, member, "node_modules/@gc/core")))
    assert.strictEqual(ofLib, ofApi)
  })

  it("isn't changed by the commands for a single project, if its root doesn't depend on gc", async () => {
    const workspace = makeWorkspace("untouched workspace")
    const read = () => [
      readdirSync(join(workspace, "vendor/gc")),
      readFileSync(join(workspace, "package.json"), "utf8")
    ]
    const before = read()
    // A shell's prompt goes on after a command has failed.
    await follow(workspace, copyTarballs(), `set +e\n${blocksOf(section).at(-1)}true`)
    assert.deepStrictEqual(read(), before)
  })
})

/** An Effect program that prints the events of the cluster that `layer` provides. */
const withEffect = (layer: string) => `
import { Cluster, Discovery, Program } from "@gc/core"
import * as Tcp from "@gc/transport-tcp"
import { Console, Effect, Layer, Redacted, Stream } from "effect"
import { plugin } from "gc-discovery-etcd"

const { ETCD_URL: url, GC_COOKIE: cookie = "", GC_NODE_NAME: node } = process.env
${layer}
const main = Effect.flatMap(Cluster.Cluster, ({ events }) =>
  Stream.runForEach(events, (event) => Console.log(event._tag, event.member.name))
)
Program.run(Effect.provide(main, ClusterLive))
`

const programs = {
  printEvents: `
console.log("addresses:", cluster.self.addresses.join())
for (const { name } of cluster.members) console.log(name, "is up")
cluster.on("up", ({ name }) => console.log(name, "is up"))
cluster.on("left", ({ name }) => console.log(name, "has left"))
`,
  join: `
import { type Configuration, join } from "@gc/node"
import { plugin } from "gc-discovery-etcd"

// @ts-expect-error The option is misspelt.
const wrong: Configuration = { cluster: "orders", discovery: { etcd: { ulr: "" } } }
const cluster = await join({ cluster: "orders", discovery: { etcd: { url: process.env.ETCD_URL } } }, { plugins: [plugin] })
for (const { name } of cluster.members) console.log("up", name)
cluster.on("up", ({ name }) => console.log("up", name))
`,
  layer: withEffect(`
// @ts-expect-error A secret has to be redacted.
Discovery.layerRegistry(plugin, { password: "sesame" })
const ClusterLive = Cluster.layer({ cluster: "orders", node, cookie: Redacted.make(cookie), peerExchange: false }).pipe(
  Layer.provide([Discovery.layerRegistry(plugin, { url, interval: "500 millis" }), Tcp.layer({ host: "127.0.0.1", port: 0 })])
)`),
  file: withEffect(
    'const ClusterLive = Cluster.layerFile("gc.json", { discovery: [plugin], transport: [Tcp.plugin] })'
  ),
  effectPlugin: `
import { Discovery, Field, Plugin } from "@gc/core"
import { Layer } from "effect"

const layer = () => Layer.succeed(Discovery.Discovery, Discovery.empty)
export const plugin = Plugin.discovery({ key: "empty", options: Field.struct({}), layer })
`
}
