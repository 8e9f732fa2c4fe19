/** The command line of the program. */
import { resolve } from "node:path"
import { chosen, commandLine, WrongOption, integer } from "@gc/harness/commandLine"
import { subjects as callers } from "./calls/subjects.ts"
import { subjects as clusters } from "./cluster/subjects.ts"
import { subjects as idlers } from "./idleNodes.ts"
import type { Rate } from "./labels.ts"
import { subjects } from "./links/subjects.ts"
import { defaultRounds } from "./rounds.ts"
import { sections } from "./sections.ts"
import { subjects as adapters } from "./socketIo/adapters.ts"
import { subjects as publishers } from "./topics/subjects.ts"

export interface Options {
  readonly only: ReadonlyArray<string>
  readonly quick: boolean
  readonly form: "text" | "json" | "markdown"
  readonly rounds: number
  readonly subjects?: ReadonlyArray<string>
  readonly against?: string
  readonly operations?: ReadonlyArray<string>
  readonly nodes?: ReadonlyArray<number>
  readonly rates?: ReadonlyArray<Rate>
  readonly noBuild?: true
  readonly sizes?: ReadonlyArray<number>
  readonly cpuProf?: string
}

export const help = `Compares gc with raw sockets and with its alternatives, in one run. Prints ratios first, then medians and ranges.

  npm run bench -- [--quick] [--only SECTION[,SECTION]] [--rounds N] [--json | --markdown]

  --quick           a first impression in about a minute, without targets
  --only S          measure only these sections
  --rounds N        the number of rounds, from 1 to 50 (default: ${defaultRounds}, with --quick 1); operations chooses its own
  --json            print one JSON object instead of tables
  --markdown        print tables in Markdown, which scripts/measurements/main.mjs writes into the manual
  --against DIR     alternate gc with the build of another checkout, after "npm run build" there; measure others
                    only if --contestants names them
  --contestants C   measure only these contestants
  --operations TEXT measure only the rows of operations whose names contain TEXT; repeat it for several texts
  --nodes N         the numbers of nodes for fan-out, all-publish, rare-topics, questions, large and large-one,
                    from 2 to 300
  --rates R         the messages per second for fan-out, all-publish and rare-topics, up to 20000, or "max"
  --no-build        measure the last build of this checkout, without building it again
  --sizes BYTES     the sizes of messages for links, which then measures one way only
  --cpu-prof DIR    write CPU profiles of the processes of links, the sections about topics, large, large-one and
                    socket.io to DIR
  --help            print this

sections:
${sections.map(({ about, name }) => `  ${name.padEnd(16)}  ${about}`).join("\n")}

contestants of links:
${subjects.map(({ about, name }) => `  ${name.padEnd(16)}  ${about}`).join("\n")}

contestants of calls:
  ${callers.map(({ name }) => name).join(", ")}

contestants of the sections about topics (fan-out measures gc-topics, redis and nats unless you name others):
${publishers.map(({ about, name }) => `  ${name.padEnd(17)}  ${about}`).join("\n")}

contestants of idle:
  ${idlers.map(({ name }) => name).join(", ")}

contestants of socket.io:
  ${adapters.map(({ name }) => name).join(", ")}

The exit code is 0 on success, 1 if a section fails or a full run misses a required target, and 2 for a wrong option.
Ctrl-C ends all processes.
`

const names = (some: ReadonlyArray<{ readonly name: string }>) => some.map(({ name }) => name)

/** Each subject once: some take part in several sections. */
const allSubjects = [
  ...new Map([...subjects, ...callers, ...publishers, ...clusters, ...adapters].map((one) => [one.name, one])).values()
]

const integers = (flag: string, values: ReadonlyArray<string>, min: number, max: number) =>
  values.flatMap((value) => value.split(",")).map((value) => integer(flag, value, min, max))

const ratesOf = (values: ReadonlyArray<string>): ReadonlyArray<Rate> =>
  values
    .flatMap((value) => value.split(","))
    .map((value) => (value === "max" ? value : integer("rates", value, 1, 20_000)))

const formOf = (json: boolean, markdown: boolean): Options["form"] => {
  if (json && markdown) throw new WrongOption("--json and --markdown exclude each other")
  if (json) return "json"
  return markdown ? "markdown" : "text"
}

export const readArguments = commandLine(
  "bench",
  {
    quick: { type: "boolean", default: false },
    only: { type: "string", multiple: true, default: [] },
    rounds: { type: "string" },
    json: { type: "boolean", default: false },
    markdown: { type: "boolean", default: false },
    against: { type: "string" },
    contestants: { type: "string", multiple: true },
    operations: { type: "string", multiple: true },
    nodes: { type: "string", multiple: true },
    rates: { type: "string", multiple: true },
    "no-build": { type: "boolean", default: false },
    sizes: { type: "string", multiple: true },
    "cpu-prof": { type: "string" }
  },
  ({
    against,
    contestants: named,
    "cpu-prof": cpuProf,
    json,
    markdown,
    "no-build": noBuild,
    nodes,
    only,
    operations,
    quick,
    rates,
    rounds,
    sizes
  }): Options => ({
    only: names(chosen("section", only, sections)),
    quick,
    rounds: integer("rounds", rounds ?? (quick ? "1" : `${defaultRounds}`), 1, 50),
    form: formOf(json, markdown),
    ...(named !== undefined && { subjects: names(chosen("contestant", named, allSubjects)) }),
    ...(against !== undefined && { against: resolve(against) }),
    ...(operations !== undefined && { operations }),
    ...(nodes !== undefined && { nodes: integers("nodes", nodes, 2, 300) }),
    ...(rates !== undefined && { rates: ratesOf(rates) }),
    ...(noBuild && { noBuild }),
    ...(sizes !== undefined && { sizes: integers("sizes", sizes, 8, 1_048_576) }),
    ...(cpuProf !== undefined && { cpuProf })
  })
)
