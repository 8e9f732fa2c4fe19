/**
 * Tests docs/recipes/nextjs.md with real Next.js servers: `pnpm exec node scripts/release/next-check.mjs`. It builds an app from the
 * packed @gc/node and the files that the manual shows. That takes too long for each push, so the nightly workflow runs it.
 */
import assert from "node:assert/strict"
import { cpSync, mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs"
import { tmpdir } from "node:os"
import { dirname, join } from "node:path"
import { after, afterEach, before, beforeEach, describe, it } from "node:test"
import { setTimeout } from "node:timers/promises"
import { fileIn, firstCodeIn, read as readPage } from "../../tests/harness/src/markdown.ts"
import { Child, patience } from "../../tests/harness/src/Child.ts"
import { installWithNext } from "../../tests/harness/src/packed.ts"
import { freePort } from "../../tests/harness/src/ports.ts"
import { readManifest } from "../shared/sources.mjs"
import { run } from "../shared/spawn.mjs"

const recipe = readPage("docs/recipes/nextjs.md")
const frameworks = readPage("docs/guides/frameworks.md")
const [, version] = /App Router of Next\.js (\d+\.\d+\.\d+)/.exec(recipe)
assert.equal(version, readManifest("scripts/tools/nextjs").devDependencies.next, "the recipe names another Next.js")

const place = mkdtempSync(join(tmpdir(), "gc-next-"))
const project = join(place, "project")
/** Stands for the database. */
const priceFile = join(place, "price")
const settings = { NEXT_TELEMETRY_DISABLED: "1", PRICE_FILE: priceFile }

/** The two ways of caching a query in Next.js. */
const styles = [
  {
    name: '"use cache"',
    cacheComponents: true,
    query: 'async () => { "use cache"; cache.cacheTag("prices"); cache.cacheLife("max"); return read() }'
  },
  {
    name: "unstable_cache",
    cacheComponents: false,
    query: 'cache.unstable_cache(read, ["price"], { tags: ["prices"] })'
  }
]

const filesOf = ({ cacheComponents, query }) => ({
  "instrumentation.js": firstCodeIn(frameworks, "js", "function register("),
  "cache-handler.mjs": fileIn(recipe, "cache-handler.mjs"),
  "recipe.config.mjs": fileIn(recipe, "next.config.mjs"),
  // Without `agentUpgrade: false`, the build would look for security advisories on the internet.
  "next.config.mjs": `
    import recipe from "./recipe.config.mjs"
    const experimental = { agentUpgrade: false, cpus: 1 }
    export default { ...recipe, output: "standalone", cacheComponents: ${cacheComponents}, experimental }`,
  "app/price.js": `
    import * as cache from "next/cache"
    import { readFile } from "node:fs/promises"
    const read = () => readFile(/* turbopackIgnore: true */ process.env.PRICE_FILE, "utf8")
    export const getPrice = ${query}`,
  "app/layout.js": "export default function Layout({ children }) { return <html><body>{children}</body></html> }",
  "app/page.js": `
    import { getPrice } from "./price.js"
    export default async function Page() { return <main>{await getPrice()}</main> }`,
  "app/api/route.js": `
    import { revalidatePath, revalidateTag } from "next/cache"
    import { connection } from "next/server"
    import { getPrice } from "../price.js"

    export async function GET() {
      await connection()
      const { members, self } = globalThis.cluster
      return Response.json({ price: await getPrice(), members: members.length, address: self.addresses[0] })
    }

    /** Makes gc really lose the next message: more follows it than a queue can hold, so the queue is dropped. */
    function loseNextMessage() {
      const topics = globalThis.cluster.topics("next")
      const publish = topics.publish.bind(topics)
      topics.publish = (topic, message) => {
        topics.publish = publish
        publish(topic, message)
        for (let count = 0; count < 9; count++) publish("flood", "x".repeat(1_000_000))
      }
    }

    export async function POST(request) {
      const { isLost, path, profile = { expire: 0 } } = await request.json()
      if (isLost) loseNextMessage()
      if (path) revalidatePath(path)
      else revalidateTag("prices", profile)
      return new Response(null, { status: 204 })
    }`
})

const runInProject = async (command, ...args) => {
  const { code, output } = await run(command, args, {
    cwd: project,
    env: { ...process.env, ...settings },
    capture: true
  })
  assert.equal(code, 0, output)
}

/** Reads a value until it is the expected one. */
const eventually = async (read, expected) => {
  const deadline = Date.now() + patience
  while ((await read()) !== expected && Date.now() < deadline) await setTimeout(50)
  assert.equal(await read(), expected)
}

const running = []

/** Starts a server in its own copy of the build, because Next.js also keeps its cache on disk. */
const startServer = async (...peers) => {
  const folder = mkdtempSync(join(place, "server-"))
  cpSync(join(project, ".next/standalone"), folder, { recursive: true })
  const port = await freePort()
  const env = {
    ...settings,
    HOSTNAME: "127.0.0.1",
    PORT: String(port),
    GC_CLUSTER: "shop",
    GC_COOKIE: `hex:${"5a".repeat(32)}`,
    GC_TRANSPORT_TCP_HOST: "127.0.0.1",
    GC_TRANSPORT_TCP_PORT: "0",
    GC_DISCOVERY_STATIC_NODES: peers.map(({ address }) => address).join(",") || undefined
  }
  const child = new Child([process.execPath, "server.js"], { cwd: folder, env })
  running.push(child)
  await child.said("Ready")

  const request = async (path, options) => {
    const response = await fetch(`http://127.0.0.1:${port}${path}`, {
      ...options,
      signal: AbortSignal.timeout(patience)
    })
    if (!response.ok) throw child.problem(`answered ${path} with ${response.status}`)
    return response.text()
  }
  const page = async () => /<main>(.*?)<\/main>/.exec(await request("/"))?.[1]
  const state = async () => JSON.parse(await request("/api"))
  return {
    child,
    firstPage: await page(),
    address: (await state()).address,
    page,
    route: async () => (await state()).price,
    members: async () => (await state()).members,
    revalidate: (how = {}) => request("/api", { method: "POST", body: JSON.stringify(how) })
  }
}

before(async () => {
  mkdirSync(project)
  await installWithNext(project)
})

after(() => rmSync(place, { recursive: true, force: true }))

for (const style of styles) {
  void describe(`the recipe for Next.js, with ${style.name}`, () => {
    let a
    let b

    before(async () => {
      rmSync(join(project, ".next"), { recursive: true, force: true })
      for (const [file, code] of Object.entries(filesOf(style))) {
        mkdirSync(dirname(join(project, file)), { recursive: true })
        writeFileSync(join(project, file), code)
      }
      writeFileSync(priceFile, "old")
      await runInProject("node", "node_modules/next/dist/bin/next", "build")
    })

    // Each test begins with two servers that have cached a price which is no longer true.
    beforeEach(async () => {
      writeFileSync(priceFile, "old")
      a = await startServer()
      b = await startServer(a)
      await eventually(a.members, 2)
      writeFileSync(priceFile, "new")
      for (const server of [a, b]) assert.deepEqual([await server.page(), await server.route()], ["old", "old"])
    })

    afterEach(() => Promise.all(running.splice(0).map((child) => child.kill())))

    void it("revalidates a tag in the pages and routes of both servers", async () => {
      await a.revalidate()
      for (const read of [a.page, a.route, b.page, b.route]) await eventually(read, "new")
    })

    void it('revalidates a tag with the profile "max", and a path, on the other server', async () => {
      await b.revalidate({ profile: "max" })
      await eventually(a.page, "new")
      writeFileSync(priceFile, "newer")
      await a.revalidate({ path: "/" })
      await eventually(b.page, "newer")
    })

    void it("catches up after a lost message", async () => {
      await a.revalidate({ isLost: true })
      await eventually(b.page, "new")
    })

    void it("never shows the page from the build on a server that starts later", async () => {
      await a.revalidate()
      await eventually(b.page, "new")
      await a.child.kill()
      assert.equal((await startServer(b)).firstPage, "new")
    })

    void it("catches up on a server that could reach nobody when it started", async () => {
      await a.revalidate()
      await eventually(b.page, "new")
      await a.child.kill()
      b.child.signal("SIGSTOP")
      const late = await startServer(b)
      assert.equal(late.firstPage, "old")
      b.child.signal("SIGCONT")
      await eventually(late.page, "new")
    })
  })
}
