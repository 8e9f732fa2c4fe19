import { Child, node } from "@gc/harness/Child"
import { inside, ip, makePair, removeAll } from "@gc/harness/namespaces"
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs"
import { tmpdir } from "node:os"
import { join } from "node:path"
import { fileURLToPath } from "node:url"
import { afterAll, beforeAll, describe, expect, it } from "vitest"
import { shown } from "../test/support/programs.ts"
import { root } from "@gc/harness/markdown"

const documents = join(root, "docs/deploy/observability")

/** A folder in this package, where imports find the packages. */
const place = fileURLToPath(new URL("../.prometheus", import.meta.url))

/** Nodes a and b are on the first machine, with Prometheus; c is on the second one. */
let machines: readonly [string, string]
const hosts = ["10.77.0.1", "10.77.0.2"] as const
const members = [
  { name: "a", on: 0, port: 4371 },
  { name: "b", on: 0, port: 4372 },
  { name: "c", on: 1, port: 4373 }
] as const

let folder = ""
const running: Array<Child> = []
const start = (on: 0 | 1, name: string, command: ReadonlyArray<string>, env: Readonly<Record<string, string>> = {}) =>
  running.push(new Child([...inside(machines[on]), ...command], { name, cwd: folder, env: { HOME: folder, ...env } }))

const metricsPort = (port: number) => port + 5_000

beforeAll(() => {
  folder = mkdtempSync(join(tmpdir(), "gc-prometheus-"))
  machines = makePair("cable")
  machines.forEach((machine, index) => {
    ip("-n", machine, "address", "add", `${hosts[index]}/24`, "dev", "cable")
    for (const device of ["lo", "cable"]) ip("-n", machine, "link", "set", device, "up")
  })
  const program = shown.find(({ file, name }) => name.startsWith("docs_deploy_observability") && file === "metrics.ts")
  mkdirSync(place, { recursive: true })
  writeFileSync(join(place, "metrics.ts"), program?.code ?? "")
  const nodes = members.map(({ on, port }) => `${hosts[on]}:${port}`).join()
  for (const { name, on, port } of members) {
    start(on, name, node(join(place, "metrics.ts")), {
      METRICS_PORT: String(metricsPort(port)),
      GC_CLUSTER: "orders",
      GC_NODE_NAME: `${name}@${hosts[on]}`,
      GC_COOKIE: `hex:${"5a".repeat(32)}`,
      GC_TRANSPORT_TCP_PORT: String(port),
      GC_DISCOVERY_STATIC_NODES: nodes
    })
  }
  const targets = members.map(({ on, port }) => `${hosts[on]}:${metricsPort(port)}`)
  const config = {
    global: { scrape_interval: "1s", evaluation_interval: "1s" },
    rule_files: ["alerts.yml"],
    scrape_configs: [{ job_name: "gc", static_configs: [{ targets }] }]
  }
  // JSON is valid YAML.
  writeFileSync(join(folder, "prometheus.yml"), JSON.stringify(config))
  const alerts = readFileSync(join(documents, "alerts.yml"), "utf8")
  writeFileSync(join(folder, "alerts.yml"), alerts.replace("for: 1m", "for: 3s"))
  start(0, "prometheus", ["prometheus", "--config.file=prometheus.yml", "--web.listen-address=127.0.0.1:9090"])
})

afterAll(async () => {
  await Promise.all(running.map((child) => child.kill()))
  removeAll(machines)
  for (const each of [folder, place]) rmSync(each, { recursive: true, force: true })
})

type Sample = { readonly metric: Readonly<Record<string, string>>; readonly value: readonly [number, string] }

/** Queries Prometheus. Returns an empty array while it starts. */
const query = (expression: string): ReadonlyArray<Sample> => {
  const command = ["promtool", "query", "instant", "-o", "json", "http://127.0.0.1:9090", expression]
  try {
    return JSON.parse(ip("netns", "exec", machines[0], ...command)) as ReadonlyArray<Sample>
  } catch {
    return []
  }
}

/** The values of a metric, by node. */
const at = (metric: string) => () =>
  Object.fromEntries(query(metric).map((sample) => [sample.metric["node"]?.split("@")[0], Number(sample.value[1])]))

const firing = () =>
  query('ALERTS{alertstate="firing"}').map(({ metric }) => `${metric["alertname"]} ${metric["cluster"]}`)

const soon = { timeout: 60_000, interval: 500 }

describe("Prometheus", { timeout: 180_000 }, () => {
  it("scrapes three nodes, and fires an alert when one of them is cut off", async ({ annotate }) => {
    await expect.poll(at("gc_members"), soon).toEqual({ a: 3, b: 3, c: 3 })
    await expect.poll(at("gc_members_expected"), soon).toEqual({ a: 3, b: 3, c: 3 })
    await expect.poll(firing, soon).toEqual([])
    // The port of its metrics stays open.
    for (const chain of ["INPUT", "OUTPUT"]) {
      for (const port of ["--dport", "--sport"]) {
        ip("netns", "exec", machines[1], "iptables", "-A", chain, "-p", "tcp", port, "4371:4373", "-j", "DROP")
      }
    }
    await expect.poll(at("gc_members"), soon).toEqual({ a: 2, b: 2, c: 1 })
    await expect.poll(firing, soon).toEqual(["GcClusterTooSmall orders"])
    await annotate(JSON.stringify(query("ALERTS")))
  })
})
