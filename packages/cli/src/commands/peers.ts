import type { LinkStatus, PeerStatus } from "@gc/core/Cluster"
import * as Effect from "effect/Effect"
import * as Command from "effect/cli/Command"
import * as Flag from "effect/cli/Flag"
import { flags } from "../internal/cluster/entranceFlags.ts"
import { failure } from "../internal/failure.ts"
import { config, json } from "../internal/flags.ts"
import { note, print, printJson } from "../internal/output.ts"
import { untilStopped } from "../internal/stopping.ts"

/** The delay before the second query. A node measures round-trip times only after it was asked for them. */
const measureDelay = "300 millis"

const watch = Flag.Boolean("watch").pipe(
  Flag.withAlias("w"),
  Flag.withoutNegation,
  Flag.withDefault(false),
  Flag.withDescription("Query the node every 2 seconds and print the peers that have changed, until you press Ctrl-C")
)

export const peers = Command.make("peers", { config, ...flags, watch, json }).pipe(
  Command.withDescription(
    "List the peers of a running node, and the discovery sources that found them. If a peer isn't connected, " +
      "the output says why and how to fix it. It also shows the lost members that the node is searching for. " +
      "Use --via to choose the node. Otherwise, gcluster tries the " +
      "configured node on this machine, then the peers that discovery finds, and asks the first one that " +
      "responds."
  ),
  Command.withShortDescription("List the peers of a running node, and explain any that aren't connected"),
  Command.withExamples([
    { command: "gcluster peers --config a.json", description: "List the peers of the node that a.json describes" },
    {
      command: "gcluster peers --json | jq -r 'select(.state != \"connected\") | .remedy'",
      description: "Print only the suggested fixes"
    }
  ]),
  Command.withHandler(
    Effect.fnUntraced(function* (given) {
      const { enter } = yield* Effect.promise(() => import("../internal/cluster/entrance.ts"))
      const { reach } = yield* Effect.promise(() => import("../internal/cluster/reach.ts"))
      const { linesOfPeer, makeChangeFilter, recordOfPeer } = yield* Effect.promise(
        () => import("../internal/print/printPeerStatus.ts")
      )
      const changed = makeChangeFilter()
      const printPeer = (peer: PeerStatus, link: LinkStatus | undefined) =>
        given.json ? printJson(recordOfPeer(peer, link)) : print(linesOfPeer(peer, link))
      const querying = Effect.gen(function* () {
        const entrance = yield* enter(given)
        const by = yield* reach(entrance)
        const query = entrance.observer
          .peers(by.peer)
          .pipe(Effect.catchTag("ConnectError", (error) => failure("failed", error.message)))
        for (let isFirst = true; ; isFirst = false) {
          const first = yield* query
          const { links, omitted, peers } = first.links.some(({ rtt }) => rtt === undefined)
            ? yield* Effect.delay(query, measureDelay)
            : first
          const linkTo = new Map(links.map((link) => [link.name, link]))
          for (const peer of changed(peers)) yield* printPeer(peer, peer.name && linkTo.get(peer.name))
          if (isFirst && !given.json) {
            const more = omitted === 0 ? "" : `; ${omitted} more peers are not shown`
            yield* note(peers.length === 0 ? `${by.node.name} has no peers` : `as reported by ${by.node.name}${more}`)
          }
          if (!given.watch) return
          yield* Effect.sleep("2 seconds")
        }
      })
      yield* given.watch ? untilStopped(Effect.scoped(querying)) : Effect.scoped(querying)
    })
  )
)
