import { spawnSync } from "node:child_process"
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs"
import { tmpdir } from "node:os"
import { join } from "node:path"
import { rolldown } from "rolldown"
import { expect, it, onTestFinished } from "vitest"
import { markEager } from "../build/eager.mjs"
import { markPure } from "../build/pure.mjs"

const source = `const table = { size: 1 }
export const sized = [table.size].map((size: number) => () => size)
export const outerArrow = <A>(value: A) => {
  const innerArrow = (): A => value
  return innerArrow()
}
export const expression = function namedExpression() {
  return { plainMethod() {}, get getter() { return 1 } }
}
export class Holder {
  fieldArrow = () => outerArrow(1)
  classMethod() {}
}
export const fail = (): never => { throw new Error("here") }
`

const program = `import { expression, fail, Holder, outerArrow } from "./module.mjs"
expression().plainMethod()
new Holder().fieldArrow()
console.log(outerArrow.name)
fail()`

/** Builds and runs the module. Returns the output, and the functions that V8 compiled at their first call. */
const run = async (plugins) => {
  const cwd = mkdtempSync(join(tmpdir(), "gc-"))
  onTestFinished(() => rmSync(cwd, { recursive: true }))
  writeFileSync(join(cwd, "module.ts"), source)
  writeFileSync(join(cwd, "program.mjs"), program)
  const bundle = await rolldown({ cwd, input: "module.ts", plugins })
  await bundle.write({ file: join(cwd, "module.mjs"), sourcemap: true })
  await bundle.close()
  const flags = ["--enable-source-maps", "--log-function-events", "--no-logfile-per-isolate", "--logfile=v8.log"]
  const { stderr, stdout } = spawnSync(process.execPath, [...flags, "program.mjs"], { cwd, encoding: "utf8" })
  const names = /^function,parse-function,.*,(outerArrow|innerArrow|namedExpression|plainMethod)$/gm
  const lazy = [...readFileSync(join(cwd, "v8.log"), "utf8").matchAll(names)].map(([, name]) => name)
  return { lazy: lazy.toSorted((a, b) => a.localeCompare(b)), stderr, stdout }
}

it("markEager makes V8 compile functions when their module loads, except for methods", async () => {
  const all = ["innerArrow", "namedExpression", "outerArrow", "plainMethod"]
  expect((await run([markPure])).lazy).toEqual(all)
  const { lazy } = await run([markPure, markEager])
  expect(lazy).toEqual(["plainMethod"])
})

it("markEager preserves the names of functions, and their lines in the source map", async () => {
  const { stderr, stdout } = await run([markPure, markEager])
  expect(stdout).toBe("outerArrow\n")
  expect(stderr).toMatch(/at fail \(.*module\.ts:14:/)
})
