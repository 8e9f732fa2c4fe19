import { globSync, readFileSync } from "node:fs"
import { join } from "node:path"
import { describe, expect, it } from "vitest"
import { root } from "../shared/bootstrap.mjs"
import { readMetrics } from "../reference/metrics.mjs"

const read = (file) => readFileSync(join(root, file), "utf8")
const namesIn = (text) => new Set(text.match(/\bgc_[a-z_]+\b/g))

const names = readMetrics().flatMap((metric) => metric.names)

const page = read("docs/reference/metrics.md")

describe("gc's metrics", () => {
  it("are all listed in the manual's table, which lists no others", () => {
    const sources = globSync("packages/*/src/**/*.ts", { cwd: root }).map(read).join("\n")
    const named = [...sources.matchAll(/\bname: ["`](gc_[\w${}]+)/g)].flatMap(([, name]) =>
      ["tcp", "ws"].map((transport) => name.replace("${transport}", transport))
    )
    expect(named.length).toBeGreaterThan(20)
    const [table] = /^<!-- metrics -->$.*^<!-- \/metrics -->$/ms.exec(page)
    expect(namesIn(table)).toEqual(new Set(named))
  })

  it("are all created through NodeMetric, and never with Effect's Metric directly", () => {
    const files = globSync("packages/*/src/**/*.ts", { cwd: root })
    expect(
      files.filter((file) => /\bMetric\.(counter|gauge|frequency|histogram|summary|timer)/.test(read(file)))
    ).toEqual([join("packages/core/src/metrics/NodeMetric.ts")])
  })

  it("include every name that the alerts and the dashboard query, whose refusal codes exist too", () => {
    const dashboard = JSON.parse(read("docs/deploy/observability/dashboard.json"))
    const queries = dashboard.panels.flatMap(({ targets }) => targets.map(({ expr }) => expr))
    expect(queries.length).toBeGreaterThan(8)
    const alerts = [...read("docs/deploy/observability/alerts.yml").matchAll(/expr: (.*?)\n {8}\w/gs)].map(
      ([, expr]) => expr
    )
    expect(alerts).toHaveLength(10)
    for (const query of [...queries, ...alerts]) {
      const used = [...namesIn(query)]
      expect(used).not.toEqual([])
      expect(names).toEqual(expect.arrayContaining(used))
    }
    const refusals = new Set(
      read("docs/internals/protocol.md")
        .match(/^\| (?:\d|0x1\d\d) +\| (\w+)/gm)
        ?.map((row) => row.split(/\W+/).at(-1))
    )
    for (const [, codes] of [...queries, ...alerts].join("\n").matchAll(/dials_\(([\w|]+)\)/g)) {
      expect([...refusals]).toEqual(expect.arrayContaining(codes.split("|")))
    }
  })
})
