import { patience } from "@gc/harness/Child"
import { chmodSync, chownSync, mkdirSync, readdirSync } from "node:fs"
import { join } from "node:path"
import { afterEach, assert, beforeEach, describe, it } from "vitest"
import { Place } from "./support/program.ts"

let place: Place
let home: string
beforeEach(async () => {
  place = await Place.make()
  home = join(place.folder, "user")
  mkdirSync(home, { mode: 0o755 })
})
afterEach(() => place.close())

/** The harness gives its processes a cache, which takes precedence. */
const withoutHarness = ["env", "-u", "NODE_COMPILE_CACHE"]

/** Runs gcluster, and returns whether it used cached code. */
const usesCache = async (env: Readonly<Record<string, string>> = {}): Promise<boolean> => {
  const all = { HOME: home, NODE_DEBUG_NATIVE: "COMPILE_CACHE", ...env }
  const { code, stderr, stdout } = await place.start(["--version"], all, withoutHarness).run()
  assert.strictEqual(code, 0)
  assert.match(stdout, /^gcluster \d/)
  return /was accepted/.test(stderr)
}

describe("the compile cache of gcluster", { timeout: 2 * patience }, () => {
  it("is used on the second start, but not once other users can write to the home", async () => {
    assert.isFalse(await usesCache())
    assert.isNotEmpty(readdirSync(join(home, ".cache", "gcluster")))
    assert.isTrue(await usesCache())
    chmodSync(home, 0o1777)
    assert.isFalse(await usesCache())
  })

  it("is not written to the home of another user", async ({ skip }) => {
    skip(process.geteuid?.() !== 0, "only root can give a folder to another user")
    chownSync(home, 65_534, 65_534)
    await usesCache()
    assert.isEmpty(readdirSync(home))
  })

  it.each(["/proc", "/proc/missing"])("does not keep gcluster from starting if the home is %s", async (HOME) => {
    assert.isFalse(await usesCache({ HOME }))
  })

  it("gets no folder with NODE_DISABLE_COMPILE_CACHE", async () => {
    await usesCache({ NODE_DISABLE_COMPILE_CACHE: "1" })
    assert.isEmpty(readdirSync(home))
  })
})
