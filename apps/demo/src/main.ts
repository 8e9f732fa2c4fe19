/** The program of the demo: `npm run demo`, or `node apps/demo/src/main.ts`. */
import { begin, commandLine, integer } from "@gc/harness/commandLine"

const help = `A cluster of real processes on this machine.

  npm run demo -- [--ui] [--nodes N] [--json]

  --ui        run a shop in which one node misbehaves, and serve its live page until Ctrl-C
  --nodes N   the number of processes, from 2 to 30 (default: 3, or 4 with --ui)
  --json      print each event, and at the end a summary, as a line of JSON; with --ui, the address
  --help      print this

Without --ui, the nodes find each other over one seed, chat on a typed channel, lose one to kill -9, get it
back as a new instance, and see one leave. The exit code is 0 only if every node observed every step. Ctrl-C
ends all of it; a second Ctrl-C ends it at once.
`

const read = commandLine(
  "demo",
  { nodes: { type: "string" }, ui: { type: "boolean", default: false }, json: { type: "boolean", default: false } },
  ({ json, nodes, ui }) => ({ json, ui, nodes: integer("nodes", nodes ?? (ui ? "4" : "3"), 2, 30) })
)

await begin(read(process.argv.slice(2)), help, async ({ json, nodes, ui }) => {
  const { run } = await (ui ? import("./ui.ts") : import("./demo.ts"))
  run(nodes, json)
})
