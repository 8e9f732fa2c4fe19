import * as Effect from "effect/Effect"
import * as Command from "effect/cli/Command"
import { flags } from "../internal/cluster/entranceFlags.ts"
import { config, json } from "../internal/flags.ts"
import { note, print, printJson } from "../internal/output.ts"

export const members = Command.make("members", { config, ...flags, json }).pipe(
  Command.withDescription(
    "List the members of the cluster, as one node sees them. Use --via to choose that node. Otherwise, " +
      "gcluster tries the configured node on this machine, then the peers that discovery finds, and asks the " +
      "first one that responds. gcluster doesn't join the cluster."
  ),
  Command.withShortDescription("List the members of the cluster"),
  Command.withExamples([
    {
      command: "gcluster members --config a.json",
      description: "List the members of the cluster that a.json describes"
    },
    {
      command: "gcluster members --via web-1:4370 --cluster orders",
      description: "Ask the node at web-1:4370 which members it sees"
    },
    { command: "gcluster members --json | jq -r .node", description: "Print only the node names" }
  ]),
  Command.withHandler(
    Effect.fnUntraced(function* (given) {
      const { enter } = yield* Effect.promise(() => import("../internal/cluster/entrance.ts"))
      const { snapshot } = yield* Effect.promise(() => import("../internal/cluster/watching.ts"))
      const { recordOfMember, tableOf } = yield* Effect.promise(() => import("../internal/print/printMembers.ts"))
      const { by, view } = yield* Effect.scoped(Effect.flatMap(enter(given), snapshot))
      if (given.json) {
        yield* Effect.forEach(view.members, (member) => printJson(recordOfMember(member)), { discard: true })
      } else {
        const { columns, isTTY } = process.stdout
        yield* Effect.forEach(tableOf(view.members, isTTY ? columns : undefined), print, { discard: true })
        yield* note(`as seen by ${by.node.name}`)
      }
    })
  )
)
