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

/** A file that imports the parts that only define things. */
const definitions = "definitions.ts"

const run = (name: string, home: string, seconds: number) =>
  new Promise<{ readonly code: number | null; readonly output: string }>((resolve) => {
    const env = { PATH: process.env["PATH"], HOME: home, NODE_COMPILE_CACHE: join(home, "cache") }
    const [unshare, ...command] = [...machine, "timeout", "-s", "TERM", "-k", "3", `${seconds}`, process.execPath]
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

/** The exit code of `timeout` after it has ended a program. */
const timedOut = 124

describe("the code snippets in the documents", { concurrent: true }, () => {
  requireMachines()

  let home = ""
  beforeAll(() => {
    rmSync(folder, { recursive: true, force: true })
    mkdirSync(folder)
    home = mkdtempSync(join(tmpdir(), "gc-snippets-"))
    for (const { code, document, name } of parts) {
      // A part can import the files that its page says to save.
      const linked = code.replaceAll(/ from "\.\/([\w-]+\.ts)"/g, (whole, file: string) => {
        const saved = parts.find((part) => part.document === document && part.before.endsWith(` as \`${file}\`:\n\n`))
        return saved === undefined ? whole : ` from "./${saved.name}"`
      })
      writeFileSync(join(folder, name), linked)
    }
    const imports = parts.filter((part) => !acts(part)).map(({ name }) => `import "./${name}"\n`)
    writeFileSync(join(folder, definitions), `${imports.join("")}console.log("all are loaded")`)
  })
  afterAll(() => {
    rmSync(folder, { recursive: true, force: true })
    rmSync(home, { recursive: true, force: true })
  })

  it.each(parts.filter(acts).map(({ name }) => name))("%s runs without errors", async (name) => {
    const { code, output } = await run(name, home, 3)
    assert.include([0, timedOut], code, output)
    assert.notMatch(output, /\bERROR\b|Uncaught|UnhandledPromise/, output)
  })

  it("load without errors or output if they only contain definitions", async () => {
    const { code, output } = await run(definitions, home, 60)
    assert.deepStrictEqual({ code, output }, { code: 0, output: "all are loaded\n" })
  })
})
