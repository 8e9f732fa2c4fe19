/** Runs the conformance suite on the guide's discovery that watches, with the test that the manual gives for it. */
import { afterAll } from "@effect/vitest"
import { fileIn, read } from "@gc/harness/markdown"
import { mkdirSync, rmSync, writeFileSync } from "node:fs"
import { join } from "node:path"

/** A folder in this package, where imports find the packages. */
const place = join(import.meta.dirname, "../.fleet")
afterAll(() => rmSync(place, { recursive: true, force: true }))

const guide = read("docs/guides/write-a-discovery.md")
mkdirSync(place, { recursive: true })
writeFileSync(join(place, "fleet.ts"), fileIn(guide, "fleet.ts"))
writeFileSync(join(place, "suite.ts"), fileIn(guide, "fleet.test.ts"))
await import(join(place, "suite.ts"))
