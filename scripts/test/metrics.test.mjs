import { globSync, readFileSync } from "node:fs"
import { join } from "node:path"
import { describe, expect, it } from "vitest"
import { root } from "../bootstrap.mjs"

const read = (file) => readFileSync(join(root, file), "utf8")
const namesIn = (text) => new Set(text.match(/\bgc_[a-z_]+\b/g))

const sourcesOf = (packages) => globSync(`packages/${packages}/src/**/*.ts`, { cwd: root }).map(read).join("\n")

/** The rows of the metrics in the sources of packages. Those of transports over sockets have the names of TCP. */
const rowsOf = (packages) =>
  [
    ...sourcesOf(packages)
      .replaceAll("gc_${transport}", "gc_tcp")
      .matchAll(/(?:counter|gauge)\(\{\s*name: ["`](gc_\w+)(.*?)\}\)\W*$/gms)
  ].map(([, name, rest]) => ({ name, formerly: /formerly: \[\s*["`](\w+)/.exec(rest)?.[1] }))
const metricsOf = (packages) => rowsOf(packages).map(({ name }) => name)

const page = read("docs/deploy/observability.md")
const core = metricsOf("core")

describe("the metrics", () => {
  it("of core and the transports are exactly those in the table", () => {
    expect(core.length).toBeGreaterThan(10)
    const table = /^## Metrics\n(.*?)^##/ms.exec(page)[1]
    expect(namesIn(table)).toEqual(new Set(core))
  })

  it.each(["discovery-dns", "discovery-epmd", "discovery-gossip"])("of %s are in its README", (name) => {
    const metrics = metricsOf(name)
    expect(metrics).not.toEqual([])
    expect([...namesIn(read(`packages/${name}/README.md`))]).toEqual(expect.arrayContaining(metrics))
  })

  it("are all made by NodeMetric", () => {
    const files = globSync("packages/*/src/**/*.ts", { cwd: root })
    expect(files.filter((file) => read(file).includes('"effect/Metric"'))).toEqual(["packages/core/src/NodeMetric.ts"])
  })

  it("that were renamed are exactly those in the table, and no collector gives an old one a new name", () => {
    const listed = [...page.matchAll(/^\| `(gc_\w*)`.* → .*/gm)].flatMap(([row, prefix]) =>
      [...row.matchAll(/`(\w+)` → `(\w+)`/g)].map(([, old, name]) => ({ name: prefix + name, formerly: prefix + old }))
    )
    expect(new Set(rowsOf("*").filter(({ formerly }) => formerly !== undefined))).toEqual(new Set(listed))
    const names = metricsOf("*")
    for (const { formerly } of listed) expect(names).not.toContain(`${formerly}_total`)
  })

  it("and refusals in the alerts and the dashboard exist", () => {
    const dashboard = JSON.parse(read("docs/deploy/observability/dashboard.json"))
    const queries = dashboard.panels.flatMap(({ targets }) => targets.map(({ expr }) => expr))
    expect(queries.length).toBeGreaterThan(8)
    const alerts = [...read("docs/deploy/observability/alerts.yml").matchAll(/expr: (.*?)\n {8}\w/gs)].map(
      ([, expr]) => expr
    )
    expect(alerts).toHaveLength(3)
    for (const query of [...queries, ...alerts]) {
      const names = [...namesIn(query.replaceAll("gc_ws_", "gc_tcp_"))]
      expect(names).not.toEqual([])
      expect(core).toEqual(expect.arrayContaining(names))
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
