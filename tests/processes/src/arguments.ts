/** The command line of the program. */
import { chosen, commandLine, integer } from "@gc/harness/commandLine"
import { nemesis } from "./nemesis/scenario.ts"
import { scenarios } from "./scenarios/all.ts"
import type { Scenario } from "./scenarios/scenario.ts"

export interface Options {
  readonly nodes: number | undefined
  readonly json: boolean
  readonly minutes: number
  readonly seed: number
  readonly logs: string | undefined
  readonly chosen: ReadonlyArray<Scenario>
}

export const help = `Runs clusters of real processes, injects faults, and measures which events the other nodes see, and when.

  npm run processes -- [--nodes N] [--only SCENARIO[,SCENARIO]] [--json]

  --nodes N   the number of processes, from 4 to 30 (default: 10, or 20 for nemesis)
  --only S    run only these scenarios
  --json      print one JSON object instead of a table
  --help      print this

For nemesis, which runs at least 8 nodes:

  --minutes N   how long it injects faults (default: 1)
  --seed N      chooses the faults (default: a random one)
  --logs DIR    the folder for the history and the logs (default: a new temporary one)

${scenarios.map(({ about, name, namespaces }) => `  ${name.padEnd(12)} ${about}${namespaces ? " *" : ""}`).join("\n")}

  * needs Linux, root, iproute2 and iptables: each node has a network namespace.

The exit code is 0 if all bounds are met, 1 if one is missed, and 2 for a wrong option. Ctrl-C ends all processes;
a second Ctrl-C ends them at once.
`

export const readArguments = commandLine(
  "processes",
  {
    nodes: { type: "string" },
    only: { type: "string", multiple: true, default: [] },
    json: { type: "boolean", default: false },
    minutes: { type: "string", default: "1" },
    seed: { type: "string", default: String(Math.floor(Math.random() * 1e6)) },
    logs: { type: "string" }
  },
  ({ json, logs, minutes, nodes, only, seed }): Options => ({
    nodes: nodes === undefined ? undefined : integer("nodes", nodes, 4, 30),
    json,
    minutes: integer("minutes", minutes, 1, 1_440),
    seed: integer("seed", seed, 0, 2 ** 32),
    logs,
    chosen: chosen("scenario", only, scenarios).filter((scenario) => only.length > 0 || scenario !== nemesis)
  })
)
