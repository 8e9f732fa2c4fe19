import { Child, patience } from "@gc/harness/Child"
import { inRuntime, installRuntimes, offline } from "@gc/harness/runtimes"
import { chmodSync, chownSync, existsSync, mkdirSync, readdirSync, statSync, symlinkSync } from "node:fs"
import { join } from "node:path"
import { afterEach, assert, beforeEach, describe, it, vi } from "vitest"
import { Place } from "./support/program.ts"

const user = process.geteuid?.()

let place: Place
let temporary: string
let cache: string
beforeEach(async () => {
  place = await Place.make()
  temporary = join(place.folder, "tmp")
  cache = join(temporary, `gcluster-cache-${user}`)
  mkdirSync(temporary, { mode: 0o700 })
})
afterEach(() => place.close())

/** The harness gives its processes a cache, which takes precedence. */
const withoutHarness = ["env", "-u", "NODE_COMPILE_CACHE"]

/** Runs gcluster, and returns whether it used cached code. */
const usesCache = async (env: Readonly<Record<string, string>> = {}): Promise<boolean> => {
  const all = { TMPDIR: temporary, NODE_DEBUG_NATIVE: "COMPILE_CACHE", ...env }
  const { code, stderr, stdout } = await place.start(["--version"], all, withoutHarness).run()
  assert.strictEqual(code, 0)
  assert.match(stdout, /^gcluster \d/)
  return /was accepted/.test(stderr)
}

const filesIn = (folder: string) =>
  readdirSync(folder, { recursive: true, withFileTypes: true }).filter((entry) => entry.isFile())

const create = (folder: string, mode: number): void => {
  mkdirSync(folder, { recursive: true })
  chmodSync(folder, mode)
}

describe("the compile cache of gcluster", { timeout: 2 * patience }, () => {
  it("is used on the second start, even if read-only, but not once other users can write to its folder", async () => {
    create(temporary, 0o1777)
    assert.isFalse(await usesCache())
    assert.strictEqual(statSync(cache).mode & 0o777, 0o700)
    assert.isTrue(await usesCache())
    chmodSync(cache, 0o500)
    assert.isTrue(await usesCache())
    chmodSync(cache, 0o770)
    assert.isFalse(await usesCache())
  })

  it.each<readonly [string, () => void]>([
    ["other users can replace its folder", () => create(temporary, 0o777)],
    ["other users can replace a folder above", () => create(place.folder, 0o777)],
    ["its folder is a link", () => symlinkSync(place.home, cache)]
  ])("is not written if %s", async (_, prepare) => {
    prepare()
    await usesCache()
    assert.isEmpty(filesIn(place.folder))
  })

  it("is not written if its folder belongs to another user", async ({ skip }) => {
    skip(user !== 0, "only root can give a folder to another user")
    create(cache, 0o700)
    chownSync(cache, 65_534, 65_534)
    await usesCache()
    assert.isEmpty(filesIn(cache))
  })

  it.each(["/proc", "/proc/missing"])(
    "does not keep gcluster from starting if the temporary folder is %s",
    async (TMPDIR) => {
      assert.isFalse(await usesCache({ TMPDIR }))
    }
  )

  it("gets no folder with NODE_DISABLE_COMPILE_CACHE", async () => {
    await usesCache({ NODE_DISABLE_COMPILE_CACHE: "1" })
    assert.isFalse(existsSync(cache))
  })

  it("is written while a node runs, so that it survives SIGKILL", async () => {
    place.write("gc.json", { cluster: "orders", transport: { tcp: { host: "127.0.0.1", port: 0 } } })
    const program = place.start(["start"], { TMPDIR: temporary }, withoutHarness)
    await vi.waitFor(() => assert.isNotEmpty(filesIn(cache)), patience)
    await program.kill()
    assert.strictEqual((await program.ended).signal, "SIGKILL")
  })

  it("is only written on exit on Bun, where writing it would block a running command", async () => {
    await installRuntimes()
    const source = new URL("../src/internal/", import.meta.url).href
    // Timers fire in order, so this one comes after the one that writes the cache on Node.js.
    const text = `(await import("${source}compileCache.ts")).enableCache()
      await import("${source}failure.ts")
      setTimeout(() => console.log("running"), 3_500)
      process.stdin.resume()`
    const env = { ...offline, TMPDIR: temporary, NODE_COMPILE_CACHE: undefined }
    const child = new Child(inRuntime("bun", place.write("main.mjs", text)), { env })
    await child.said("running")
    const whileRunning = filesIn(cache)
    child.closeInput()
    await child.ended
    assert.isEmpty(whileRunning)
    assert.isNotEmpty(filesIn(cache))
  })
})
