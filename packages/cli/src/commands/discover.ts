import * as Duration from "effect/Duration"
import * as Effect from "effect/Effect"
import * as Command from "effect/cli/Command"
import { requireConfiguration } from "../internal/context.ts"
import { lengthOf, listenFor } from "../internal/cluster/listenFor.ts"
import { failure } from "../internal/failure.ts"
import { config, json } from "../internal/flags.ts"
import { note, print, printJson } from "../internal/output.ts"

export const discover = Command.make("discover", { config, for: listenFor, json }).pipe(
  Command.withDescription(
    "Run each discovery in your configuration and show the peers that it finds, or why it finds none. This " +
      "command doesn't announce or register a node, and doesn't connect to the peers. It exits with code 1 if a " +
      "discovery source doesn't respond."
  ),
  Command.withShortDescription("Show the peers that discovery finds"),
  Command.withExamples([
    { command: "gcluster discover --config a.json", description: "Run every discovery in a.json" },
    { command: "gcluster discover --for 20s", description: "Listen for gossip beacons for 20 seconds" }
  ]),
  Command.withHandler(
    Effect.fnUntraced(function* (given) {
      const length = yield* lengthOf(given.for)
      const configuration = yield* requireConfiguration(given.config)
      const { prepare } = yield* Effect.promise(() => import("../internal/cluster/prepare.ts"))
      const { defaultListening, lookUpAll } = yield* Effect.promise(() => import("../internal/cluster/sources.ts"))
      const { linesOfSeen, recordsOfSeen } = yield* Effect.promise(() => import("../internal/print/printPeers.ts"))
      const { discoveries } = configuration
      if (discoveries.length === 0) {
        return yield* failure(
          "failed",
          `${configuration.source} does not configure a discovery; add one, such as static, dns, gossip or epmd`
        )
      }
      const listening = length ?? defaultListening
      if (!given.json && discoveries.some(({ listens }) => listens)) {
        yield* note(`listening for beacons for ${Duration.toSeconds(listening)} s …`)
      }
      const seen = yield* Effect.scoped(
        Effect.gen(function* () {
          const { context } = yield* prepare(configuration)
          return yield* lookUpAll({
            discoveries,
            context,
            listenFor: listening,
            onSeen: (each) =>
              given.json
                ? Effect.forEach(recordsOfSeen(each), printJson, { discard: true })
                : Effect.forEach(linesOfSeen(each), print, { discard: true })
          })
        })
      )
      if (seen.some(({ error }) => error !== undefined)) return yield* failure("failed", "")
    })
  )
)
