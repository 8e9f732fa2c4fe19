import { globSync, readFileSync } from "node:fs"
import { join } from "node:path"
import { describe, expect, it } from "vitest"
import { root } from "../shared/bootstrap.mjs"
import { readMetrics } from "../reference/metrics.mjs"

const read = (file) => readFileSync(join(root, file), "utf8")
const namesIn = (text) => new Set(text.match(/\bgc_[a-z_]+\b/g))

const metrics = readMetrics()
const names = metrics.flatMap((metric) => metric.names)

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

  it("are listed as renamed exactly if they were, and no old name plus _total collides with a current one", () => {
    const listed = [...read("CHANGELOG.md").matchAll(/^\| (`gc_[^|]*)\|.* → .*/gm)].flatMap(([row, prefixes]) =>
      [...prefixes.matchAll(/gc_\w*/g)].flatMap(([prefix]) =>
        [...row.matchAll(/`(\w+)` → `(\w+)`/g)].map(([, old, name]) => ({
          name: prefix + name,
          formerly: prefix + old
        }))
      )
    )
    const renamed = metrics.flatMap((metric) =>
      metric.formerNames.map((formerly, index) => ({ name: metric.names[index], formerly }))
    )
    expect(new Set(listed)).toEqual(new Set(renamed))
    for (const { formerly } of listed) expect(names).not.toContain(`${formerly}_total`)
  })

  it("include every name that the alerts and the dashboard query, whose refusal codes exist too", () => {
    const dashboard = JSON.parse(read("docs/deploy/observability/dashboard.json"))
    const queries = dashboard.panels.flatMap(({ targets }) => targets.map(({ expr }) => expr))
    expect(queries.length).toBeGreaterThan(8)
    const alerts = [...read("docs/deploy/observability/alerts.yml").matchAll(/expr: (.*?)\n {8}\w/gs)].map(
      ([, expr]) => expr
    )
    expect(alerts).toHaveLength(7)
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
