/** Runs the documented programs of tests/compat against installed packages. Together, they use every package. */
import * as Effect from "effect/Effect"
import { cpSync, mkdtempSync, readdirSync } from "node:fs"
import { join } from "node:path"
import { postgres } from "../../tests/harness/src/postgres.ts"
import { redis } from "../../tests/harness/src/redis.ts"
import { root } from "../shared/bootstrap.mjs"
import { run } from "./bounded.mjs"
import { compile, writeNodeConfig } from "./projects.mjs"

export const source = "tests/compat"

const runOne = async (program, urls, folder, env) => {
  const home = mkdtempSync(join(folder, "home-"))
  const options = { cwd: home, env: { ...env, HOME: home }, seconds: 180 }
  const output = await run("node", ["--no-warnings", join(folder, "src", program), ...urls], options)
  if (output !== "compat ok\n") throw new Error(`${program} printed ${output.trim()}: expected only "compat ok"`)
}

const runAll = (folder, env) =>
  Effect.gen(function* () {
    const urls = [(yield* postgres()).url, (yield* redis()).url]
    const programs = readdirSync(join(folder, "src")).filter((name) => /\.(ts|cjs)$/.test(name))
    // Two run at a time, because they spend much of their time waiting.
    yield* Effect.forEach(programs, (program) => Effect.promise(() => runOne(program, urls, folder, env)), {
      concurrency: 2
    })
  })

/** Compiles and runs the programs in a project that has all packages. */
export const runDocumentedPrograms = async (folder, compiler, env) => {
  cpSync(join(root, source, "src"), join(folder, "src"), { recursive: true })
  writeNodeConfig(folder, { include: ["src"], types: ["node"], skipLibCheck: true })
  await compile(folder, compiler, env)
  await Effect.runPromise(Effect.scoped(runAll(folder, env)))
}
