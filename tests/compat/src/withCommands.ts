/** A script that runs `gcluster` against a cluster on WebSocket, and relies on the exit codes and JSON fields that the manual names. */
import assert from "node:assert/strict"
import { execFile } from "node:child_process"
import { readFileSync, writeFileSync } from "node:fs"
import { fileURLToPath } from "node:url"
import { reportSuccess } from "./support/checks.ts"
import { cookie, joinAs, onLoopback } from "./support/nodes.ts"

type Row = Readonly<Record<string, unknown>>

interface Result {
  readonly code: unknown
  readonly rows: ReadonlyArray<Row>
}

const manifest = new URL(import.meta.resolve("@gc/cli/package.json"))
const { bin } = JSON.parse(readFileSync(manifest, "utf8")) as { readonly bin: { readonly gcluster: string } }
const program = fileURLToPath(new URL(bin.gcluster, manifest))

/** Runs a command with `--json`. One that keeps running gets SIGTERM once it has printed `stopAt`. */
const gcluster = (line: string, stopAt?: string): Promise<Result> =>
  new Promise((resolve) => {
    const child = execFile(process.execPath, [program, ...line.split(" "), "--json"], (error, stdout) => {
      const lines = stdout.split("\n").filter((each) => each.startsWith("{"))
      resolve({ code: error?.code ?? error?.signal ?? 0, rows: lines.map((each) => JSON.parse(each) as Row) })
    })
    child.stdout?.on("data", (text: string) => {
      if (stopAt !== undefined && text.includes(stopAt) && !child.killed) child.kill()
    })
  })

/** Checks that a command has printed a row with these values, which has some more fields too. */
const assertRow = ({ rows }: Result, values: Row, fields = ""): void => {
  const isMatch = (row: Row): boolean =>
    Object.entries(values).every(([key, value]) => row[key] === value) &&
    (fields.match(/\w+/g) ?? []).every((field) => field in row)
  assert.ok(rows.some(isMatch), `no row has ${JSON.stringify(values)} and ${fields}: ${JSON.stringify(rows)}`)
}

const run = async (line: string, code: number, stopAt?: string): Promise<Result> => {
  const result = await gcluster(line, stopAt)
  assert.equal(result.code, code, `gcluster ${line} exited with ${String(result.code)}: ${JSON.stringify(result.rows)}`)
  return result
}

await run("members --nonsense", 2)
await run("start", 4)

writeFileSync("wrong.json", JSON.stringify({ cluster: "shop", maxMembers: 0 }))
const invalid = await run("config check wrong.json", 3)
assertRow(invalid, { ok: false }, "message")
assertRow(
  { ...invalid, rows: invalid.rows[0]?.["problems"] as ReadonlyArray<Row> },
  { key: "maxMembers" },
  "value expected"
)

writeFileSync("missing.json", JSON.stringify({ cluster: "shop", discovery: { mine: { package: "./missing.js" } } }))
await run("start --config missing.json", 5)

const transport = { ws: onLoopback }
const a = await joinAs("a", { transport })
const discovery = { static: { nodes: a.self.addresses } }
writeFileSync("gc.json", JSON.stringify({ cluster: "shop", node: "b@127.0.0.1", cookie, transport, discovery }))

a.serve("price", () => 250)
await a.call("price")
await a.topics("chat").subscribe("lobby")
;(await a.presence("online")).publish("ada")
await new Promise((resolve) => a.schedule("report", { cron: "* * * * * *", settle: 0 }, resolve))

assertRow(await run("config check", 0), { ok: true })
assertRow(await run("members", 0), { node: a.self.name })
assertRow(await run("leaders", 0), { job: "report" })
await run("presence offline", 1)
assertRow(await run("doctor", 0), { status: "ok" }, "step about")

const stats = await run("stats", 0)
for (const kind of ["call", "topics"]) assertRow(stats, { kind }, "unknown")
for (const kind of ["node", "job"]) assertRow(stats, { kind })
assertRow(stats, { kind: "topics" }, "lost dropped overflowed invalid")

const events = await run("start", 0, `"node":"${a.self.name}"`)
assertRow(events, { event: "started", node: "b@127.0.0.1", cluster: "shop" }, "instance at generation addresses")
assertRow(events, { event: "up", node: a.self.name }, "instance at generation addresses metadata")
assertRow(events, { event: "left", node: "b@127.0.0.1" })

await a.leave()
reportSuccess()
