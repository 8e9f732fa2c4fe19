import * as Cause from "effect/Cause"
import * as Schema from "effect/Schema"
import * as Stream from "effect/Stream"
import type { DiscoveryContext, Lookup, Source } from "../../Discovery.ts"
import { DiscoveryError, DiscoveryReason, SourceBroken } from "../../DiscoveryError.ts"
import { isError, peek, spread, tame } from "../../unstable/Foreign.ts"
import { messageWithCause } from "./messageWithCause.ts"

type Lookups = (context: DiscoveryContext) => Stream.Stream<Lookup, DiscoveryError>

/** A lookup with more peers than this is a mistake, and would take too long to copy. */
const maxPeers = 1_000_000

const withSource = (name: string, lookup: Lookup): Lookup => {
  if (lookup._tag !== "Peers") return { _tag: "Unknown", source: name, error: lookup.error }
  if (lookup.peers.length > maxPeers) throw new RangeError(`it has found more than ${maxPeers} peers`)
  return { _tag: "Peers", source: name, peers: lookup.peers.map((peer) => ({ ...spread(peer), source: name })) }
}

/** Creates a single source. Adds its name to lookups, peers and errors. */
export const leaf = ({ announces, name }: Pick<Source, "announces" | "name">, lookups: Lookups): Source => ({
  name,
  announces,
  looks: (context) =>
    Stream.suspend(() => lookups(context)).pipe(
      Stream.map((lookup) => withSource(name, lookup)),
      Stream.catchCause((cause) => Stream.fail(asDiscoveryError(name, cause, sourceBroken)))
    )
})

/** Renames a source. */
export const renamed = (source: Source, name: string): Source => {
  const rename = (error: DiscoveryError): DiscoveryError =>
    error.source === source.name ? new DiscoveryError({ source: name, reason: error.reason }) : error
  return leaf({ name, announces: source.announces }, (context) =>
    source.looks(context).pipe(
      Stream.map((lookup) => (lookup._tag === "Unknown" ? { ...lookup, error: rename(lookup.error) } : lookup)),
      Stream.mapError(rename)
    )
  )
}

const sourceBroken = (detail: string, cause: unknown): DiscoveryReason =>
  new SourceBroken({ detail: `the source stopped working: ${detail}`, cause })

const isReason = Schema.is(DiscoveryReason)

/**
 * Converts the cause of a failed source to a `DiscoveryError`. `otherwise` creates the reason of any other error.
 *
 * An interruption counts as a failure, because the source has interrupted itself: if its reader is interrupted, this is not called.
 */
export const asDiscoveryError = (
  source: string,
  cause: Cause.Cause<unknown>,
  otherwise: (detail: string, cause: unknown) => DiscoveryReason
): DiscoveryError => {
  const given = Cause.squash(cause)
  if (isError(given) && given instanceof DiscoveryError) return given
  if (typeof peek(given, "_tag") === "string" && isReason(given)) return new DiscoveryError({ source, reason: given })
  const error = tame(given)
  const detail = Cause.hasInterruptsOnly(cause) ? "it interrupted itself" : messageWithCause(given)
  return new DiscoveryError({ source, reason: otherwise(detail, error) })
}
