/** An app with the settings of `gc.json`, which does the work that its argument describes (see `Work`). */
import { readFileSync } from "node:fs"

const { appVersion, library, ...work } = JSON.parse(process.argv[2])
const { join } = await import(library)
const cluster = await join({ ...JSON.parse(readFileSync("gc.json", "utf8")), appVersion })

const fail = () => Promise.reject(new Error("the database is down"))
const repeat = (call) => setInterval(() => void call().catch(() => {}), 100).unref()

if (work.job) void cluster.leader(work.job).run(() => {})
if (work.failingJob) {
  void cluster.leader(work.failingJob).run(() => new Promise((resolve) => setTimeout(resolve, 200)).then(fail))
}
if (work.failingSchedule) {
  // The run of this year is overdue, and the next one is far away.
  const lastRun = () => Date.UTC(new Date().getUTCFullYear() - 1)
  cluster.schedule(work.failingSchedule, { cron: "@yearly", timeZone: "UTC", catchUp: "400 days", lastRun }, fail)
}
for (const name of work.presences ?? []) await cluster.presence(name)
if (work.registry) {
  const registry = await cluster.registry(work.registry)
  if (work.holds) registry.hold(work.holds, () => "pong")
  repeat(() => registry.call("offline", "ping", { timeout: 500 }))
}
if (work.cache) {
  let isBroken = false
  process.on("SIGUSR2", () => (isBroken = true))
  const cache = await cluster.cache(work.cache, { maxAge: 1_000, lookup: () => (isBroken ? fail() : 1) })
  repeat(() => cache.get("tea"))
}

process.on("SIGWINCH", () => process.stdout.write(`${JSON.stringify(cluster.metrics("json"))}\n`))
process.stdout.write(`joined as ${cluster.self.name}\n`)
