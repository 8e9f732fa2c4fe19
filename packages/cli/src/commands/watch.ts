import * as Effect from "effect/Effect"
import * as Command from "effect/cli/Command"
import { flags } from "../internal/cluster/entranceFlags.ts"
import { config, json } from "../internal/flags.ts"
import { note } from "../internal/output.ts"
import { untilStopped } from "../internal/stopping.ts"

export const watch = Command.make("watch", { config, ...flags, json }).pipe(
  Command.withDescription(
    "Print the members of the cluster, then each event as it happens, until you press Ctrl-C. gcluster gets " +
      "the events from one node. If that node goes away, gcluster switches to another and prints only what has " +
      "changed. gcluster doesn't join the cluster."
  ),
  Command.withShortDescription("Print the cluster's events as they happen"),
  Command.withExamples([
    { command: "gcluster watch --config a.json", description: "Watch the cluster that a.json describes" },
    {
      command: "gcluster watch --via web-1:4370 --cluster orders",
      description: "Watch the cluster through the node at web-1:4370"
    },
    {
      command: "gcluster watch --json | jq -r 'select(.event == \"down\") | .node'",
      description: "Print the name of each node that goes down"
    }
  ]),
  Command.withHandler(
    Effect.fnUntraced(function* (given) {
      const { enter } = yield* Effect.promise(() => import("../internal/cluster/entrance.ts"))
      const { watchCluster } = yield* Effect.promise(() => import("../internal/cluster/watching.ts"))
      const { makePrinter } = yield* Effect.promise(() => import("../internal/events.ts"))
      const watching = Effect.flatMap(enter(given), (entrance) =>
        watchCluster(entrance, { emit: makePrinter(given.json), say: note })
      )
      yield* untilStopped(Effect.scoped(watching))
    })
  )
)
