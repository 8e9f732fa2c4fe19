import * as Effect from "effect/Effect"
import * as Option from "effect/Option"
import * as Argument from "effect/cli/Argument"
import * as Command from "effect/cli/Command"
import { flags } from "../internal/cluster/entranceFlags.ts"
import { failure } from "../internal/failure.ts"
import { config, json } from "../internal/flags.ts"

const parameters = {
  name: Argument.String("name").pipe(
    Argument.withDescription("The name of a presence. Shows how many entries each member has in it"),
    Argument.optional
  ),
  key: Argument.String("key").pipe(
    Argument.withDescription("A key in that presence or any of its groups. Shows which members have published it"),
    Argument.optional
  )
}

export const presence = Command.make("presence", { ...parameters, config, ...flags, json }).pipe(
  Command.withDescription(
    "List the presences in the cluster, and how many members and entries each one has. The counts for a " +
      "presence come from one of the members that have opened it. gcluster never lists keys or prints values, " +
      "and doesn't join the cluster."
  ),
  Command.withShortDescription("Count presence entries, or find the members that have published a key"),
  Command.withExamples([
    { command: "gcluster presence", description: "List all presences" },
    { command: "gcluster presence online", description: 'Count each member\'s entries in the presence "online"' },
    { command: "gcluster presence online user:7", description: 'List the members that have published the key "user:7"' }
  ]),
  Command.withHandler(
    Effect.fnUntraced(function* (given) {
      const { enter } = yield* Effect.promise(() => import("../internal/cluster/entrance.ts"))
      const { snapshot } = yield* Effect.promise(() => import("../internal/cluster/watching.ts"))
      const { listParticipants, listPresences, printListing } = yield* Effect.promise(
        () => import("../internal/listings.ts")
      )
      const name = Option.getOrUndefined(given.name)
      const key = Option.getOrUndefined(given.key)
      const listing = yield* Effect.gen(function* () {
        const entrance = yield* enter(given)
        const { by, view } = yield* snapshot(entrance)
        const reached = new Map([[by.node.name, by.peer]])
        const presences = yield* entrance.observer.presences(view.members, { name, key, reached })
        if (name === undefined) return listPresences(presences, by.node.name)
        if (presences[0] !== undefined) return listParticipants(presences[0], key)
        const cause = `no member has opened the presence ${JSON.stringify(name)}, as seen by ${by.node.name}`
        return yield* failure("failed", `${cause}; run "gcluster presence" to list the open presences`)
      }).pipe(Effect.scoped)
      yield* printListing(listing, given.json)
    })
  )
)
