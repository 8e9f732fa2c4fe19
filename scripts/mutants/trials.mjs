/**
 * The process that runs test files against mutants. Each trial imports its own copy of core, with the mutant applied in memory. The
 * process kills itself when a trial exceeds its CPU time.
 */
import { readFileSync } from "node:fs"
import { Session } from "node:inspector/promises"
import { registerHooks, stripTypeScriptTypes } from "node:module"
import { fileURLToPath, pathToFileURL } from "node:url"
import { Worker } from "node:worker_threads"
import { declared } from "./vitest.mjs"

const testNamePattern = new RegExp(process.argv[2])

const cpuMillis = () => (process.cpuUsage().user + process.cpuUsage().system) / 1000

/** The CPU time at which the process ends. Another thread checks it, since an endless loop blocks this one. */
const deadline = new Float64Array(new SharedArrayBuffer(8)).fill(Infinity)
const watchdog = `setInterval(() => {
  if ((${cpuMillis.toString()})() > require("node:worker_threads").workerData[0]) process.kill(process.pid, "SIGKILL")
}, 200)`
new Worker(watchdog, { eval: true, workerData: deadline }).unref()

let trial = 0
let mutant
/** Stripping replaces types with spaces, so all offsets stay valid. */
const stripped = new Map()

const sourceOf = (path) => {
  if (path === mutant?.path) return stripTypeScriptTypes(mutant.source)
  if (!stripped.has(path)) stripped.set(path, stripTypeScriptTypes(readFileSync(path, "utf8")))
  return stripped.get(path)
}

registerHooks({
  resolve: (specifier, context, next) => {
    if (/^(@effect\/)?vitest$/.test(specifier)) return next(new URL("vitest.mjs", import.meta.url).href, context)
    if (specifier === "@gc/core/protocol") return { url: `${next(specifier, context).url}?trial=${trial}` }
    if (!/^(\.|file:).*\.ts$/.test(specifier)) return next(specifier, context)
    return { url: `${new URL(specifier, context.parentURL).href}?trial=${trial}`, shortCircuit: true }
  },
  load: (url, context, next) =>
    url.includes("?trial=")
      ? { format: "module", source: sourceOf(fileURLToPath(url)), shortCircuit: true }
      : next(url, context)
})

/** Runs the tests of the files up to the first failure, and returns it. */
const failureOf = async (files) => {
  for (const file of files) {
    let test
    try {
      declared.length = 0
      await import(pathToFileURL(file).href)
      for (test of declared) if (testNamePattern.test(test.name)) await test.body()
    } catch (error) {
      return `${file}: ${test?.name ?? "import"}: ${String(error)}`
    }
  }
  return undefined
}

/** Runs a file without a mutant. Returns its CPU time, and the functions of each module with the number of their calls. */
const survey = async (file) => {
  const session = new Session()
  session.connect()
  await session.post("Profiler.enable")
  await session.post("Profiler.startPreciseCoverage", { callCount: true })
  const began = cpuMillis()
  const failure = await failureOf([file])
  const millis = cpuMillis() - began
  const { result } = await session.post("Profiler.takePreciseCoverage")
  session.disconnect()
  const modules = result
    .filter(({ url }) => url.endsWith(`?trial=${trial}`))
    .map(({ url, functions }) => [fileURLToPath(url), functions.map(({ ranges }) => ranges[0])])
  return { failure, millis, functions: Object.fromEntries(modules) }
}

const answer = async (request) => {
  trial++
  mutant = request.mutant
  if (mutant === undefined) return survey(request.file)
  deadline[0] = cpuMillis() + request.maxMillis
  const failure = await failureOf(request.files)
  deadline[0] = Infinity
  return { failure }
}

process.on("message", (request) => void answer(request).then((result) => process.send(result)))
