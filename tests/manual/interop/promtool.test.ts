import { assert, describe, it } from "@effect/vitest"
import * as Address from "@gc/core/Address"
import * as Cluster from "@gc/core/Cluster"
import { Discovery } from "@gc/core/Discovery"
import * as Peer from "@gc/core/Peer"
import { Transport } from "@gc/core/Transport"
import { Child, node } from "@gc/harness/Child"
import { inside, ip, makePair, removeAll } from "@gc/harness/namespaces"
import { SimulatedNetwork, TestDiscovery } from "@gc/testkit"
import * as Context from "effect/Context"
import * as Effect from "effect/Effect"
import * as Exit from "effect/Exit"
import * as Metric from "effect/Metric"
import { PrometheusMetrics } from "effect/observability"
import * as References from "effect/References"
import * as Scope from "effect/Scope"
import * as TestClock from "effect/testing/TestClock"
import { spawnSync } from "node:child_process"
import { cpSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs"
import { tmpdir } from "node:os"
import { join } from "node:path"
import { afterAll, beforeAll, expect } from "vitest"
import { root } from "@gc/harness/markdown"

let folder = ""

beforeAll(() => {
  folder = mkdtempSync(join(tmpdir(), "gc-promtool-"))
  cpSync(join(root, "docs/deploy/observability"), folder, { recursive: true })
})

afterAll(() => rmSync(folder, { recursive: true, force: true }))

const promtool = (args: ReadonlyArray<string>, input = "") => {
  const { error, status, stderr, stdout } = spawnSync("promtool", args, { cwd: folder, encoding: "utf8", input })
  if (error !== undefined) throw error
  return { status, output: stdout + stderr }
}

const expectSuccess = (...args: ReadonlyArray<string>): void => {
  const { output, status } = promtool(args)
  assert.strictEqual(status, 0, output)
  assert.include(output, "SUCCESS")
}

/** The values in a scrape, by series. */
const samplesOf = (scrape: string) =>
  new Map([...scrape.matchAll(/^(gc_.*) (\S+)$/gm)].map(([, series = "", value = ""]) => [series, value]))

/** Lets promtool evaluate the alerts on scrapes 15 s apart. `firing` has the labels of all alerts at each given time. */
const expectAlerts = (
  scrapes: ReadonlyArray<string>,
  firing: Readonly<Record<string, ReadonlyArray<string>>>
): void => {
  const samples = scrapes.map(samplesOf)
  const input = [...new Set(samples.flatMap((each) => [...each.keys()]))].map((series) => ({
    series,
    values: samples.map((each) => each.get(series) ?? "_").join(" ")
  }))
  const checks = Object.entries(firing).map(([time, alerts]) => ({
    expr: 'sum by (alertname, node, event) (ALERTS{alertstate="firing"})',
    eval_time: time,
    exp_samples: alerts.map((labels) => ({ labels: `{${labels}}`, value: 1 }))
  }))
  const tests = [{ interval: "15s", input_series: input, promql_expr_test: checks }]
  // JSON is valid YAML.
  const file = JSON.stringify({ rule_files: ["alerts.yml"], evaluation_interval: "15s", tests })
  writeFileSync(join(folder, "scraped.yml"), file)
  expectSuccess("test", "rules", "scraped.yml")
}

const refused = (name: string, reason: string) => `alertname="GcPeerRefused", node="${name}", event="dials_${reason}"`

describe("promtool", () => {
  it("accepts the alerts, and their tests pass", () => {
    expectSuccess("check", "rules", "alerts.yml")
    expectSuccess("test", "rules", "alerts.test.yml")
  })

  it("accepts the queries of the dashboard", () => {
    const text = readFileSync(join(folder, "dashboard.json"), "utf8").replaceAll(/\$__\w+/g, "5m")
    const { panels } = JSON.parse(text) as { panels: Array<{ targets: Array<{ expr: string }> }> }
    const rules = panels.flatMap(({ targets }) => targets).map(({ expr }, index) => ({ record: `query${index}`, expr }))
    writeFileSync(join(folder, "queries.yml"), JSON.stringify({ groups: [{ name: "dashboard", rules }] }))
    expectSuccess("check", "rules", "queries.yml")
  })
})

describe("the alerts, on scrapes of nodes in a simulated network", { timeout: 120_000 }, () => {
  it.effect(
    "fire for refusals before and after the first scrape, for crashes and a missing node, and then resolve",
    () =>
      Effect.gen(function* () {
        const network = yield* SimulatedNetwork.make({ latency: "1 millis" })
        const registry = Context.make(Metric.MetricRegistry, new Map())
        const peerAt = (host: string) => Peer.fromAddress(Address.make("memory", host, 4370))
        const start = Effect.fnUntraced(function* (
          host: string,
          peers: Array<string>,
          options?: Partial<Cluster.Options>
        ) {
          const scope = yield* Scope.fork(yield* Effect.scope)
          const { source } = yield* TestDiscovery.make({ peers: peers.map(peerAt) })
          const settings = { cluster: "orders", node: `n@${host}`, cookie: `hex:${"5a".repeat(32)}`, ...options }
          const cluster = yield* Cluster.make(settings).pipe(
            Effect.provideService(Transport, network.transport(host, { port: 4370 })),
            Effect.provideService(Discovery, source),
            Effect.provideContext(registry),
            Scope.provide(scope)
          )
          return { cluster, crash: Effect.andThen(network.kill(host), Scope.close(scope, Exit.void)) }
        })
        const scrapes: Array<string> = []
        const scrapeUntil = Effect.fnUntraced(function* (minutes: number) {
          while (scrapes.length <= minutes * 4) {
            yield* TestClock.adjust("15 seconds")
            scrapes.push(PrometheusMetrics.formatUnsafe(registry))
          }
        })

        yield* start("closed", [], { admit: () => false })
        yield* start("a", [])
        const { cluster: late } = yield* start("late", [])
        yield* scrapeUntil(1)
        const { cluster: early } = yield* start("early", [])
        yield* Effect.forkScoped(Effect.flip(early.connect(peerAt("closed"))))
        for (let crashes = 1; crashes <= 7; crashes++) {
          const { crash } = yield* start(`b${crashes}`, ["a"])
          yield* scrapeUntil(1 + crashes / 2 - 1 / 4)
          yield* crash
          yield* scrapeUntil(1 + crashes / 2)
        }
        yield* scrapeUntil(7)
        yield* Effect.forkScoped(Effect.flip(late.connect(peerAt("closed"))))
        yield* start("c", ["absent"])
        yield* scrapeUntil(9)

        const flapping = 'alertname="GcMembersFlapping", node="n@a"'
        // The nodes have one cluster name, but most of them never connect.
        const split = 'alertname="GcClusterSplit"'
        expectAlerts(scrapes, {
          "1m": [],
          "2m": [refused("n@early", "not_admitted")],
          "7m": [flapping, split],
          "9m": [flapping, split, refused("n@late", "not_admitted"), 'alertname="GcClusterTooSmall"']
        })
      }).pipe(Effect.provideService(References.MinimumLogLevel, "Error"))
  )
})

/** The counters that `everyMetric.mjs` makes rise. */
const provoked = [
  "gc_messages_undecodable_total",
  "gc_dns_ignored_datagrams_total",
  "gc_dns_requests_total",
  "gc_dns_truncated_responses_total",
  "gc_epmd_daemon_dropped_connections_total",
  "gc_epmd_daemon_responses_total",
  "gc_epmd_requests_total",
  "gc_epmd_registration_events_total",
  "gc_gossip_accepted_beacons_total",
  "gc_gossip_ignored_packets_total",
  "gc_gossip_received_packets_total",
  "gc_gossip_sent_beacons_total",
  "gc_tcp_accepted_connections_total",
  "gc_tcp_dropped_connections_total",
  "gc_ws_accepted_connections_total",
  "gc_ws_dropped_connections_total"
]

const hasRisen = (series: ReadonlyArray<Metric.Metric.Snapshot>, name: string): boolean =>
  series.some(({ id, state }) => id === name && "count" in state && Number(state.count) > 0)

describe("a node with TCP, WebSocket, DNS, epmd and gossip", () => {
  let machines: ReadonlyArray<string> = []
  let program: Child | undefined
  let printed: { readonly scrape: string; readonly series: ReadonlyArray<Metric.Metric.Snapshot> }

  beforeAll(async () => {
    const [machine, other] = makePair("cable")
    machines = [machine, other]
    ip("-n", machine, "address", "add", "10.77.0.1/24", "dev", "cable")
    for (const each of machines) for (const device of ["lo", "cable"]) ip("-n", each, "link", "set", device, "up")
    ip("-n", machine, "route", "add", "default", "dev", "cable")
    const command = [...inside(machine), ...node(new URL("support/everyMetric.mjs", import.meta.url))]
    const child = (program = new Child(command, { env: { HOME: folder } }))
    printed = await child.until("all provoked counters have risen", () => {
      const last = child.lines.findLast((line) => line.startsWith('{"scrape"')) ?? ""
      if (!/dials_not_admitted\\"} 1/.test(last)) return false
      const parsed = JSON.parse(last) as typeof printed
      return provoked.every((name) => hasRisen(parsed.series, name)) && parsed
    })
  })

  afterAll(async () => {
    await program?.kill()
    removeAll(machines)
  })

  it("labels all metrics with cluster and node", () => {
    for (const { attributes, id } of printed.series) {
      expect({ id, ...attributes }).toMatchObject({ id, cluster: "orders", node: expect.stringMatching(/@10.77.0.1$/) })
    }
  })

  it("passes promtool's check of metrics", () => {
    expect(promtool(["check", "metrics"], printed.scrape).output.trim()).toBe("")
  })

  it("fires GcPeerRefused if it was not admitted before its first scrape", () => {
    const scrapes = ["", "", ...Array.from({ length: 4 }, () => printed.scrape)]
    expectAlerts(scrapes, { "15s": [], "1m": [refused("a@10.77.0.1", "not_admitted")] })
  })
})
