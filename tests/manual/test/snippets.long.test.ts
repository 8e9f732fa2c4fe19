import { execFile } from "node:child_process"
import { mkdirSync, readdirSync, rmSync, writeFileSync } from "node:fs"
import { dirname, join } from "node:path"
import { fileURLToPath } from "node:url"
import { afterAll, assert, beforeAll, describe, it } from "vitest"
import { commentExamples, externalPackages } from "./support/commentExamples.ts"
import { codeOf, membersWith, readmeLayers, root, snippets } from "@gc/harness/markdown"
import { wholeFiles } from "./support/wholeFiles.ts"

const folder = fileURLToPath(new URL("../.snippets", import.meta.url))
const core = join(root, "packages/core/src")

/** Where to find the packages that a reader would install, but that the examples don't depend on. */
const paths = {
  "@nestjs/*": [join(root, "packages/socket.io-adapter/node_modules/@nestjs/*/index.d.ts")],
  "@effect/sql-pg/*": [join(root, "packages/discovery-postgres/node_modules/@effect/sql-pg/dist/*.d.ts")],
  "@effect/sql-sqlite-node/*": [join(root, "packages/effect-cluster/node_modules/@effect/sql-sqlite-node/dist/*.d.ts")],
  "@gc/testkit/suites": [join(root, "packages/testkit/src/suites/index.ts")],
  "@gc/core/*": readdirSync(core).map((part) => join(core, part, "*.ts")),
  "@gc/*": [join(root, "packages/*/src/index.ts")]
}

const files = [
  ...wholeFiles,
  ...commentExamples,
  ...readmeLayers.map(([discovery, transport]) => ({
    name: `README.md/${discovery}.ts`,
    code: membersWith(discovery, transport)
  })),
  { name: "external.d.ts", code: externalPackages },
  // Every NestJS app already has this file.
  { name: "docs/guides/frameworks.md/app.module.ts", code: "export class AppModule {}" },
  {
    name: "install.json",
    code:
      codeOf("docs/install.md", "json").find((code) => code.includes("compilerOptions")) ??
      assert.fail("Install shows no tsconfig.json")
  }
]

/** Compiles all files with settings that extend `base`, and returns the compiler's errors. */
const typecheck = (base: string, options: object = {}): Promise<string> => {
  const settings = { extends: base, compilerOptions: { ...options, paths } }
  writeFileSync(join(folder, "tsconfig.json"), JSON.stringify(settings))
  return new Promise((resolve) => {
    execFile(join(root, "node_modules/.bin/tsc"), { cwd: folder }, (error, stdout) =>
      resolve(error === null ? "" : stdout || error.message)
    )
  })
}

describe("the snippets of documents and comments", () => {
  beforeAll(() => {
    rmSync(folder, { recursive: true, force: true })
    for (const { code, name } of files) {
      mkdirSync(dirname(join(folder, name)), { recursive: true })
      // If a page gave two blocks the same name, the second must not hide the first.
      writeFileSync(join(folder, name), code, { flag: "wx" })
    }
  })
  afterAll(() => rmSync(folder, { recursive: true, force: true }))

  it("are found, whatever their fence", () => {
    assert.isAbove(snippets.length, 25)
    assert.isAbove(wholeFiles.filter(({ name }) => name.endsWith(".ts")).length, snippets.length)
    assert.isAbove(commentExamples.length, 6)
  })

  it("compile with the tsconfig.json from Install", async () => {
    // Readers only get the declarations of gc's packages, so the sources don't have to compile with their settings.
    const errorsInSources = /^(?:\.\.\/)+packages\/[\w.-]+\/src\/.*\n(?: .*\n)*/gm
    assert.strictEqual((await typecheck("./install.json")).replaceAll(errorsInSources, ""), "")
  })

  it("compile with the stricter settings of this repository", async () => {
    const options = {
      composite: false,
      incremental: false,
      noEmit: true,
      rootDir: root,
      rewriteRelativeImportExtensions: false,
      allowImportingTsExtensions: true,
      noUnusedLocals: false
    }
    assert.strictEqual(await typecheck(join(root, "scripts/tsconfig.base.json"), options), "")
  })
})
