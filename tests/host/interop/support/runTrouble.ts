/** Runs one row on a machine of its own, holds the result against the manual's promise, and prints it as JSON. */
import { sized } from "@gc/harness/size"
import { cpSync, mkdirSync, symlinkSync } from "node:fs"
import { join } from "node:path"
import { setTimeout as sleep } from "node:timers/promises"
import { type Api, Machine } from "./machine.ts"
import { troubles } from "./troubles.ts"

if (process.pid !== 1) throw new Error("this program replaces system files, so only host.test.ts may start it")

const [name, api, packages = ""] = process.argv.slice(2)
const trouble = troubles.find((each) => each.name === name)!

// The app runs from a copy, so that it can also import the packages of a release.
cpSync(import.meta.dirname, ".", { recursive: true })
cpSync(join(import.meta.dirname, "../../package.json"), "package.json")
mkdirSync("node_modules")
symlinkSync(packages, "node_modules/@gc")
for (const each of ["effect", "@effect"])
  symlinkSync(join(import.meta.dirname, "../../node_modules", each), `node_modules/${each}`)

const machine = new Machine(api as Api)
const { notes, wrong } = machine
const end = await trouble.run(machine).catch((error: Error) => void wrong.push(error.message))
if (machine.joinedAt === 0) throw new Error(wrong.join())
const { app } = machine
const log = () => app.stdout + app.stderr
// A node dials 32 peers at a time, so with 300 silent ones, it takes minutes until each has failed repeatedly.
await Promise.all([
  sleep(Math.max(0, machine.joinedAt + sized(15_000, 30_000) - performance.now())),
  app
    .until("it had logged the trouble", () => trouble.logs?.test(log()) ?? true, 240_000)
    .then(
      () => sleep(5_000),
      () => wrong.push("no warning")
    )
])

const report = await machine.report()
const kinds = (log().match(/(?<=^gc: (warn|error): |(WARN|ERROR) \(#\d+\): ).*/gm) ?? []).map((text) =>
  text.replace(/\d+/g, "").slice(0, 40)
)
const minutes = Math.ceil((performance.now() - machine.joinedAt) / 60_000)
const figures = {
  lookups: report?.lookups,
  reads: report?.reads,
  descriptors: report && machine.descriptors - report.ownDescriptors - report.members,
  warnings: Math.ceil(Math.max(0, ...kinds.map((kind) => kinds.filter((each) => each === kind).length)) / minutes),
  stretch: report?.stretch,
  cpu: report?.cpu,
  rss: report?.rss
}
// CPU time depends on the machine, so its limit only catches a loop or a synchronous wait that spins.
const limits = { lookups: 1, reads: 1, descriptors: 256, warnings: 10, stretch: 1_000, cpu: 60 }
for (const [key, limit] of Object.entries(limits)) {
  const value = figures[key as keyof typeof limits] ?? 0
  if (value > limit && key !== trouble.excuses) wrong.push(`${key}: ${value}`)
}
if (report === undefined) wrong.push(app.outcome ? app.problem("has exited").message : "the app is frozen")
for (const key of ["failed", "stalled"] as const) {
  if (report?.[key].length && key !== trouble.excuses) wrong.push(`${key}: ${report[key].join(", ")}`)
}

await end?.()
const signalledAt = performance.now()
const { code, signal } = await app.stop("SIGTERM", 30_000)
if (report !== undefined && code !== 0 && signal !== "SIGTERM") wrong.push(`after SIGTERM: ${signal ?? code}`)
const exit = Number(((performance.now() - signalledAt) / 1_000).toFixed(1))
process.stdout.write(JSON.stringify({ figures: { ...figures, exit }, notes, wrong, log: log().slice(-2_000) }), () =>
  process.exit()
)
