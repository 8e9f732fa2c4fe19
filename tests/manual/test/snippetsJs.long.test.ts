/**
 * Runs every `js` block of the documents, on a machine with only loopback. The blocks share one process, and run one after the other.
 * A block passes if nothing throws until it reaches its end, or a `for await` loop at its top level. A `while (true)` loop at the top
 * level runs once. Afterwards, the block's nodes leave, and its servers and intervals are closed. Give a block that only shows a
 * signature the fence `typescript`.
 *
 * A fragment can use these names of the preamble without declaring them:
 *
 * - `join`, of `@gc/node`
 * - `cluster`, a new member of the cluster "shop". The two other members serve whatever it serves, as if they ran the same app. One of
 *   them is called `billing@10.0.0.8`, and a block that joins "shop" with the epmd discovery finds the other one.
 * - `orders`, `online` and `leader`: a channel, a presence and a leader of `cluster`
 * - `server`, a listening HTTP server; `io`, a socket.io server attached to it; and `app`, an Express app
 * - `cache`, a `Map`, and `saveOrder`, an async function
 *
 * A fragment can also continue its page. If it uses any other name that an earlier block declares at its top level, or makes a call that
 * an earlier block serves, the nearest such block runs first.
 *
 * Blocks can import the dependencies of tests/manual, and `PORT` is 0. A block with `require` or `module.exports` runs as CommonJS. A
 * block that defines tests runs under `node --test` if it imports `node:test`, and otherwise under Vitest, without the preamble.
 */
import { node } from "@gc/harness/Child"
import { execFile } from "node:child_process"
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs"
import { tmpdir } from "node:os"
import { join } from "node:path"
import { fileURLToPath } from "node:url"
import { promisify } from "node:util"
import { afterAll, assert, beforeAll, describe, it } from "vitest"
import { isEnabled, machine, requireMachines } from "@gc/harness/offline"
import { root, type Snippet, snippetsIn } from "@gc/harness/markdown"
import type { PreambleName, Run } from "./support/snippetsRunner.ts"

/** A folder in this package, where imports find the packages. */
const folder = fileURLToPath(new URL("../.documented", import.meta.url))

const preamble: Record<PreambleName, true> = {
  join: true,
  setInterval: true,
  cluster: true,
  orders: true,
  online: true,
  leader: true,
  server: true,
  io: true,
  app: true,
  cache: true,
  saveOrder: true
}

const isTest = ({ code }: Snippet): boolean => /^(?:test|it|describe)\(/m.test(code)
const isNodeTest = ({ code }: Snippet): boolean => code.includes('"node:test"')
/** interop/lock.test.ts runs the blocks that need PostgreSQL. */
const needsDatabase = ({ code }: Snippet): boolean => /pg_advisory_xact_lock|billing_runs/.test(code)
/** scripts/release/next-check.mjs and interop/aiSdk.test.ts run the blocks that need Next.js, which is not installed with the repository. */
const needsLibraries = ({ code, document }: Snippet): boolean =>
  document === "docs/recipes/nextjs.md" || code.includes('from "next/server"')

/** The code up to the first `for await` at the top level, which only ends when the node leaves, and the rest. */
const splitAtLoop = (code: string): readonly [string, string] => {
  const { index } = /^for await /m.exec(code) ?? { index: code.length }
  return [code.slice(0, index), code.slice(index)]
}

const declaration =
  /^(?:export )?(?:const|let|class|await using|(?:async )?function\*?|import(?: \* as)?) (\w+|\{[^}]*\})/gm

/** The names that the code declares at its top level. In `{ a as b, c: d }`, those are `b` and `d`. */
const declaredIn = (code: string): ReadonlyArray<string> =>
  Array.from(code.matchAll(declaration)).flatMap(([, names = ""]) => names.match(/\w+(?=\s*(?:[,}]|$))/g) ?? [])

/** The words of the code that may be variables from elsewhere. */
const usedIn = (code: string): ReadonlyArray<string> => {
  const words = code.replaceAll(/"[^"\n]*"|\/\/ .*/g, "").match(/(?<!\w|[^.]\.)[A-Za-z]\w*\b(?!:)/g) ?? []
  return words.filter((word) => !declaredIn(code).includes(word))
}

/** The blocks that have to run before this one, in the order of the page. */
const continuedBy = (block: Snippet, page: ReadonlyArray<Snippet>): ReadonlyArray<Snippet> => {
  if (declaredIn(block.code).includes("cluster")) return []
  const earlier = page.slice(0, page.indexOf(block))
  const declaring = usedIn(block.code)
    .filter((name) => !Object.hasOwn(preamble, name))
    .map((name) => earlier.findLast(({ code }) => declaredIn(splitAtLoop(code)[0]).includes(name)))
  const serving = Array.from(block.code.matchAll(/\.call(?:All)?\(\s*("[^"]+")/g), ([, name]) => `.serve(${name}`)
    .filter((serve) => !block.code.includes(serve))
    .map((serve) => earlier.findLast(({ code }) => code.includes(serve)))
  const needed = [...declaring, ...serving].flatMap((one) => (one ? [one, ...continuedBy(one, earlier)] : []))
  return earlier.filter((one) => needed.includes(one))
}

/** Writes a block as a file that reports to the runner, and whose nodes the runner knows. Returns the name of the file. */
const writeBlock = ({ code, name }: Snippet, earlier: ReadonlyArray<Snippet>, run: number): string => {
  const isCommonJs = /\brequire\(|^module\.exports/m.test(code) && !/^import /m.test(code)
  const file = `${run}_${name.replace(/js$/, isCommonJs ? "cjs" : "mjs")}`
  const [start, loop] = splitAtLoop(
    code
      .replaceAll(/(?<=from |require\(|import\()"@gc\/node"/g, '"./node.mjs"')
      .replace(/^while \(true\)/m, "for (const _ of [1])")
  )
  const known = [...Object.keys(preamble), ...earlier.flatMap((one) => declaredIn(one.code))]
  const given = `const { ${[...new Set(known)].filter((one) => usedIn(code).includes(one)).join(", ")} } = globalThis.block.scope`
  const reached = `globalThis.block.reached({ ${declaredIn(start).join(", ")} })`
  writeFileSync(join(folder, file), `${given};${start};${reached};${loop}`)
  return file
}

const made = (code: string, index: number): Snippet => ({
  name: `faulty_${index}.js`,
  document: `faulty ${index}`,
  code,
  before: "",
  after: ""
})

/** Blocks with the mistakes that this test is there to find. */
const faulty = ["cluster.chanel('orders')\n", "unknown.end()\n", "orders.send('nobody@web-1', 1)\n"].map(made)

const blocks = snippetsIn("js").filter(
  (block) => !block.name.includes("_AGENTS_") && !needsDatabase(block) && !needsLibraries(block)
)
const tests = blocks.filter(isTest)
const scripts = blocks.filter((block) => !isTest(block))

describe("the js blocks of the documents", () => {
  requireMachines()

  let home = ""
  let errors: Record<string, ReadonlyArray<string>> = {}

  const run = (command: ReadonlyArray<string>): Promise<unknown> => {
    const [program = "", ...args] = [...machine, ...command]
    const { NODE_COMPILE_CACHE, PATH } = process.env
    const env = { PATH, NODE_COMPILE_CACHE, HOME: home, PORT: "0", USER: "shop", BLOCKS: folder }
    const running = promisify(execFile)(program, args, { cwd: home, env, timeout: 230_000, killSignal: "SIGKILL" })
    running.child.stdin?.end()
    return running.catch((error: Error & { readonly stdout: string }) =>
      assert.fail(`${error.message}\n${error.stdout}`)
    )
  }

  beforeAll(async () => {
    rmSync(folder, { recursive: true, force: true })
    mkdirSync(folder)
    home = mkdtempSync(join(tmpdir(), "gc-blocks-"))
    // vitest runs this hook even if all tests are then skipped.
    if (!isEnabled) return
    const plan = [...scripts, ...faulty].map((block, index): Run => {
      const page = [...scripts, ...faulty].filter(({ document }) => document === block.document)
      const chain = [...continuedBy(block, page), block]
      const used = chain.flatMap(({ code }) => usedIn(code))
      const needsPreamble = used.some(
        (name) => Object.hasOwn(preamble, name) && !["join", "setInterval"].includes(name)
      )
      const files = chain.map((one, position) => writeBlock(one, chain.slice(0, position), index))
      return { name: block.name, files, needsPreamble }
    })
    writeFileSync(
      join(folder, "node.mjs"),
      'export * from "@gc/node"\nexport const join = globalThis.joinUntilCleanup\n'
    )
    writeFileSync(join(folder, "plan.json"), JSON.stringify(plan))
    await run(node(new URL("support/snippetsRunner.ts", import.meta.url)))
    errors = JSON.parse(readFileSync(join(folder, "errors.json"), "utf8")) as typeof errors
  })

  afterAll(() => {
    rmSync(folder, { recursive: true, force: true })
    rmSync(home, { recursive: true, force: true })
  })

  it("number more than 15, so the search for them works", () => assert.isAbove(scripts.length, 15))

  it.each(scripts.map(({ name }) => name))("%s runs without errors", (name) => {
    assert.deepStrictEqual(errors[name], [], errors[name]?.join("\n"))
  })

  it("fail this check if they have a misspelt method, an unknown name or an unhandled rejection", () => {
    const [method, name, rejection] = faulty.map((block) => errors[block.name]?.join("\n") ?? "")
    assert.include(method, "cluster.chanel is not a function")
    assert.include(name, "unknown is not defined")
    assert.include(rejection, "NotConnected")
  })

  it("pass the tests that they define", async () => {
    assert.isNotEmpty(tests)
    const write = ({ code, name }: Snippet, ending: string): string => {
      const file = join(folder, name.replace(/js$/, ending))
      writeFileSync(file, code)
      return file
    }
    const forNode = tests.filter(isNodeTest).map((block) => write(block, "mjs"))
    const forVitest = tests.filter((block) => !isNodeTest(block)).map((block) => write(block, "test.mjs"))
    if (forNode.length > 0) await run(node("--test", "--test-isolation=none", ...forNode))
    if (forVitest.length === 0) return
    const test = { globals: true, isolate: false, testTimeout: 60_000, experimental: { viteModuleRunner: false } }
    writeFileSync(join(folder, "vitest.config.mjs"), `export default ${JSON.stringify({ test })}`)
    await run(node(join(root, "node_modules/vitest/vitest.mjs"), "run", "--root", folder, "--maxWorkers=1"))
  })
})
