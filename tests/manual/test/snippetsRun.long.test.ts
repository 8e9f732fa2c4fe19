import { assert, describe, it } from "@effect/vitest"
import { spawn } from "node:child_process"
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs"
import { tmpdir } from "node:os"
import { join } from "node:path"
import { fileURLToPath } from "node:url"
import { afterAll, beforeAll } from "vitest"
import { machine, requireMachines } from "@gc/harness/offline"
import { isProgram } from "./support/programs.ts"
import { type Snippet, snippets } from "@gc/harness/markdown"

const folder = fileURLToPath(new URL("../.running", import.meta.url))

/** Parts of programs. Snippets of tests run in the tests of their packages. */
const parts = snippets.filter(
  ({ code }) => !isProgram(code) && !/from "(@effect\/vitest|vitest|@gc\/testkit\/suites)"/.test(code)
)

/** Whether a part starts something when it is loaded. The others only define things, so one process can load them all. */
const acts = ({ code }: Snippet): boolean => /^(?:await |for await |[\w.]+\(|(?:export )?const .* = await )/m.test(code)

/** Ends a part that acts, once it has run for a moment. A time limit from outside could end it before it has even loaded. */
const ending = "\nsetTimeout(() => process.exit(), 3_000)\n"

/** A file that imports the parts that only define things. */
const definitions = "definitions.ts"

const run = (name: string, home: string) =>
  new Promise<{ readonly code: number | null; readonly output: string }>((resolve) => {
    const { NODE_COMPILE_CACHE, PATH } = process.env
    const env = { PATH, HOME: home, NODE_COMPILE_CACHE }
    const [unshare, ...command] = [...machine, "timeout", "-s", "TERM", "-k", "3", "120", process.execPath]
    const child = spawn(unshare, [...command, join(folder, name)], {
      env,
      cwd: home,
      stdio: ["ignore", "pipe", "pipe"]
    })
    let output = ""
    for (const stream of [child.stdout, child.stderr])
      stream.on("data", (bytes: Buffer) => (output += bytes.toString()))
    child.once("close", (code) => resolve({ code, output }))
  })

describe("the code snippets in the documents", { concurrent: true }, () => {
  requireMachines()

  let home = ""
  beforeAll(() => {
    rmSync(folder, { recursive: true, force: true })
    mkdirSync(folder)
    home = mkdtempSync(join(tmpdir(), "gc-snippets-"))
    for (const snippet of parts) {
      const { code, document, name } = snippet
      // A part can import the files that its page says to save.
      const linked = code.replaceAll(/ from "\.\/([\w-]+\.ts)"/g, (whole, file: string) => {
        const saved = parts.find((part) => part.document === document && part.before.endsWith(` as \`${file}\`:\n\n`))
        return saved === undefined ? whole : ` from "./${saved.name}"`
      })
      writeFileSync(join(folder, name), acts(snippet) ? linked + ending : linked)
    }
    const imports = parts.filter((part) => !acts(part)).map(({ name }) => `import "./${name}"\n`)
    writeFileSync(join(folder, definitions), `${imports.join("")}console.log("all are loaded")`)
  })
  afterAll(() => {
    rmSync(folder, { recursive: true, force: true })
    rmSync(home, { recursive: true, force: true })
  })

  it.each(parts.filter(acts).map(({ name }) => name))("%s runs without errors", async (name) => {
    const { code, output } = await run(name, home)
    assert.strictEqual(code, 0, output)
    assert.notMatch(output, /\bERROR\b|Uncaught|UnhandledPromise/, output)
  })

  it("load without errors or output if they only contain definitions", async () => {
    const { code, output } = await run(definitions, home)
    assert.deepStrictEqual({ code, output }, { code: 0, output: "all are loaded\n" })
  })
})
