/** The part of the app that doesn't use gc. It reports over HTTP, because its output may be broken. */
import { pbkdf2 } from "node:crypto"
import { lookup } from "node:dns/promises"
import { readdirSync, readFile } from "node:fs"
import { createServer, get } from "node:http"
import { promisify } from "node:util"

export interface Report {
  /** The members besides the app's own node. */
  members: number
  /** The messages that the app has received on a topic. */
  messages: number
  readonly ownDescriptors: number
  /** The most lookups and file operations that gc had in the thread pool at once. */
  lookups: number
  reads: number
  /** The most CPU time of the event loop between two timers, in milliseconds. */
  stretch: number
  /** The share of a core, in percent. */
  cpu: number
  /** The peak RSS, in MiB. */
  rss: number
  /** The probes that have failed, and those that were still waiting after `maxRounds`. */
  failed: Array<string>
  stalled: Array<string>
}

/** A round takes 25 timers, or at least a quarter of a second. On a busy machine, it slows down along with the probes. */
const maxRounds = 12

const ownDescriptors = readdirSync("/proc/self/fd").length

export const report: Report = {
  members: 0,
  messages: 0,
  ownDescriptors,
  lookups: 0,
  reads: 0,
  stretch: 0,
  cpu: 0,
  rss: 0,
  failed: [],
  stalled: []
}

const millisOf = ({ system, user }: NodeJS.CpuUsage) => (system + user) / 1_000

export const startProbes = (port: number, query?: () => Promise<unknown>): void => {
  const start = { at: performance.now(), cpu: process.cpuUsage() }
  createServer((_, response) => {
    report.cpu = Math.round((100 * millisOf(process.cpuUsage(start.cpu))) / (performance.now() - start.at))
    report.rss = Math.round(process.resourceUsage().maxRSS / 1_024)
    response.end(JSON.stringify(report))
  }).listen(port, "127.0.0.1")
  const probes = {
    lookup: () => lookup("db.internal"),
    file: () => promisify(readFile)(import.meta.filename),
    pbkdf2: () => promisify(pbkdf2)("secret", "salt", 1, 8, "sha256"),
    http: () =>
      new Promise((resolve, reject) =>
        get({ host: "127.0.0.1", port, agent: false }, (response) => resolve(response.resume())).on("error", reject)
      ),
    ...(query && { query })
  }
  const waiting = new Map<string, number>()
  const note = (list: Array<string>, name: string) => list.includes(name) || list.push(name)
  const round = () => {
    const count = (type: string) => process.getActiveResourcesInfo().filter((each) => each === type).length
    report.lookups = Math.max(report.lookups, count("GetAddrInfoReqWrap") - Number(waiting.has("lookup")))
    // The app's own read uses a callback, so it has another type.
    report.reads = Math.max(report.reads, count("FSReqPromise"))
    for (const [name, probe] of Object.entries(probes)) {
      const rounds = waiting.get(name) ?? 0
      waiting.set(name, rounds + 1)
      if (rounds === maxRounds) note(report.stalled, name)
      if (rounds === 0)
        void probe()
          .catch(() => note(report.failed, name))
          .then(() => waiting.delete(name))
    }
  }
  let timers = 0
  let before = millisOf(process.threadCpuUsage())
  setInterval(() => {
    const now = millisOf(process.threadCpuUsage())
    report.stretch = Math.max(report.stretch, Math.round(now - before))
    before = now
    if (timers++ % 25 === 0) round()
  }, 10)
}
