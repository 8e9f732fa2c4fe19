import * as Effect from "effect/Effect"
import * as Stream from "effect/Stream"
import * as Command from "effect/cli/Command"
import { requireConfiguration } from "../internal/context.ts"
import { config, json } from "../internal/flags.ts"

export const start = Command.make("start", { config, json }).pipe(
  Command.withDescription(
    "Start a node and print the cluster's events. You can configure the node with a file, environment " +
      "variables or both. On Ctrl-C or SIGTERM, the node leaves the cluster and then exits. A second signal " +
      "makes it exit immediately."
  ),
  Command.withShortDescription("Start a node and print the cluster's events"),
  Command.withExamples([
    { command: "gcluster start --config a.json", description: "Start the node that a.json describes" },
    {
      command: "GC_CLUSTER=orders GC_DISCOVERY_EPMD='{}' gcluster start",
      description: "Start a node without a configuration file"
    },
    {
      command: "gcluster start --json | jq -r 'select(.event == \"up\") | .node'",
      description: "Print the name of each node that joins"
    }
  ]),
  Command.withHandler(
    Effect.fnUntraced(function* (given) {
      const configuration = yield* requireConfiguration(given.config)
      const Configuration = yield* Effect.promise(() => import("@gc/core/Configuration"))
      const { printStep, runNode, withOwnDefaults } = yield* Effect.promise(() => import("../internal/run.ts"))
      const { makePrinter, recordOf } = yield* Effect.promise(() => import("../internal/events.ts"))
      const emit = makePrinter(given.json)
      yield* runNode(Configuration.layer(withOwnDefaults(configuration)), {
        report: printStep(given.json),
        work: (cluster) => Stream.runForEach(cluster.events, (event) => emit(recordOf(event)))
      })
    })
  )
)
