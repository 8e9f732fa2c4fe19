import { assert, describe, it } from "@effect/vitest"
import { node } from "@gc/harness/Child"
import { firstCodeIn } from "@gc/harness/markdown"
import { folder, start } from "@gc/harness/start"
import { until } from "@gc/harness/until"
import * as Effect from "effect/Effect"
import type * as Scope from "effect/Scope"
import { mkdirSync, readFileSync, rmSync, writeFileSync } from "node:fs"
import { join } from "node:path"
import { fileURLToPath } from "node:url"

/** Tests that two processes of the program in a README find each other. `variables` name the server. */
export const readme = (
  at: URL,
  variables: Effect.Effect<Readonly<Record<string, string>>, never, Scope.Scope>
): void => {
  describe("the program in the README", () => {
    it.live("finds another one through the server in the environment", () =>
      Effect.gen(function* () {
        const code = firstCodeIn(readFileSync(at, "utf8"), "ts")
        // Imports are resolved from within the package.
        const inPackage = fileURLToPath(new URL(".documented", at))
        mkdirSync(inPackage, { recursive: true })
        yield* Effect.addFinalizer(() => Effect.sync(() => rmSync(inPackage, { recursive: true, force: true })))
        const program = join(inPackage, "listed.ts")
        writeFileSync(program, code)
        const home = yield* folder
        writeFileSync(join(home, ".gc.cookie"), `hex:${"ab".repeat(32)}`, { mode: 0o600 })
        const env = { ...(yield* variables), HOME: home }
        const nodes = yield* Effect.forEach([1, 2], () => start(node(program), { env }))
        const outputs = () => nodes.map(({ child }) => `${child.stdout}${child.stderr}`)
        yield* until("both are up", () => outputs().every((each) => / is up/.test(each)), outputs)
        assert.notMatch(outputs().join("\n"), /ERROR/)
      })
    )
  })
}
