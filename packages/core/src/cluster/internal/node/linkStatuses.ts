import * as Effect from "effect/Effect"
import type { LinkStatus } from "../types/linkStatus.ts"
import type { NodeName } from "../../../nodes/NodeName.ts"
import { linkViews } from "../../../protocol/node/detector/roundTrips.ts"
import type { Engine } from "./engine.ts"

const none = { messages: 0, bytes: 0 }

/** Returns the links to members, by name, and starts to measure their round trips for a while. */
export const linksOf = (engine: Engine): ReadonlyArray<LinkStatus> => {
  engine.dispatch({ _tag: "LinksRead" })
  return linkViews(engine.state, engine.now()).map(({ link, name, roundTrip, since }) => ({
    name: name as NodeName,
    since: engine.clocks.toWall(since),
    ...(roundTrip !== undefined && { rtt: Math.round(roundTrip * 100) / 100 }),
    waiting: engine.links.get(link)?.unsent ?? none
  }))
}

/** Implements `Cluster.links`, which returns the status of the link to each member. */
export const links = (engine: Engine): Effect.Effect<ReadonlyArray<LinkStatus>> => Effect.sync(() => linksOf(engine))
