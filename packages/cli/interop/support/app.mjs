/** An app with the settings of `gc.json`, which does the work that its argument describes (see `Work`). */
import { once } from "node:events"
import { readFileSync } from "node:fs"
import { setTimeout as sleep } from "node:timers/promises"

const { appVersion, library, ...work } = JSON.parse(process.argv[2])
const { join } = await import(library)
const cluster = await join({ ...JSON.parse(readFileSync("gc.json", "utf8")), appVersion })

const fail = () => Promise.reject(new Error("the database is down"))
const repeat = (call) => setInterval(() => void call().catch(() => {}), 100).unref()

const leader = work.job && cluster.leader(work.job)
if (leader) void leader.run(() => {})
if (work.drains) {
  process.once("SIGTERM", () => {
    void leader.end()
    setTimeout(() => process.exit(), 1_000)
  })
}
if (work.failingJob) {
  void cluster.leader(work.failingJob).run(() => new Promise((resolve) => setTimeout(resolve, 200)).then(fail))
}
if (work.stuckJob) {
  void cluster.leader(work.stuckJob).run(() => once(process, "SIGUSR2").then(fail))
}
if (work.failingSchedule) {
  // The run of this year is overdue, and the next one is far away.
  const lastRun = () => Date.UTC(new Date().getUTCFullYear() - 1)
  cluster.schedule(work.failingSchedule, { cron: "@yearly", timeZone: "UTC", catchUp: "400 days", lastRun }, fail)
}
if (work.schedule) {
  // Its first run only ends at SIGUSR2.
  const released = once(process, "SIGUSR2")
  cluster.schedule(work.schedule, { cron: "* * * * * *" }, () => released)
}
if (work.lamps) {
  const lamps = await cluster.registry("lamps")
  process.on("SIGUSR2", () => lamps.hold("hall", () => sleep(1_000)))
  if (work.lamps === "calls") setInterval(() => void lamps.call("hall", "on", { timeout: 3_000 }).catch(() => {}), 50)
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
