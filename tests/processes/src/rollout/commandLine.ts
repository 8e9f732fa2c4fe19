/** Lets the `gcluster` of one build look at a cluster through a node of the other. */
import { Child, node, patience } from "@gc/harness/Child"
import { releasedFolder } from "@gc/harness/lastRelease"
import type { Slot } from "@gc/harness/slots"
import * as Effect from "effect/Effect"
import { join } from "node:path"
import { fileURLToPath } from "node:url"
import { type Build, cluster, cookie, job } from "./history.ts"

const roots: Record<Build, string> = {
  old: releasedFolder,
  new: fileURLToPath(new URL("../../../../", import.meta.url))
}

/** A line of output with `--json`. */
type Row = Readonly<Record<string, unknown>>

/** Whether the output of each command is right for a cluster of these nodes. */
const commands: Record<string, (rows: ReadonlyArray<Row>, names: ReadonlyArray<string>) => boolean> = {
  members: (rows, names) => names.every((name) => rows.some((row) => row["node"] === name && row["state"] === "alive")),
  peers: (rows, names) => rows.filter((row) => row["state"] === "connected").length === names.length - 1,
  presence: (rows, names) => rows.some((row) => row["presence"] === "online" && row["entries"] === names.length),
  leaders: (rows, names) => rows.some((row) => row["job"] === job && names.includes(String(row["leaders"]))),
  stats: (rows, names) =>
    names.every((name) =>
      rows.some((row) => row["kind"] === "node" && row["name"] === name && typeof row["callsPerSecond"] === "number")
    )
}

export interface Visit {
  readonly build: Build
  /** The slot whose node `gcluster` asks. It runs in the network of that slot. */
  readonly slot: Slot
  readonly protocol: "tls" | "wss"
  /** The names of all members. */
  readonly names: ReadonlyArray<string>
  readonly home: string
}

/** Runs each command that asks a node, and dies unless it succeeds with the right output. */
export const visit = ({ build, home, names, protocol, slot }: Visit): Effect.Effect<void> =>
  Effect.forEach(
    Object.entries(commands),
    ([command, isRight]) =>
      Effect.promise(async () => {
        const program = join(roots[build], "packages/cli/src/bin.ts")
        const args = [command, "--via", `${protocol}://${slot.host}:${slot.port}`, "--json"]
        const child = new Child([...slot.prefix, ...node(program, ...args)], {
          name: `gcluster ${command} of the ${build} build`,
          cwd: home,
          env: { HOME: home, GC_CLUSTER: cluster, GC_COOKIE: cookie }
        })
        const { code } = await child.endWithin(patience)
        const rows = child.lines.map((line) => JSON.parse(line) as Row)
        if (code !== 0 || !isRight(rows, names)) throw child.problem("gave a wrong result")
      }),
    { discard: true }
  )
