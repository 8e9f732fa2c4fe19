import * as Effect from "effect/Effect"
import type { ConnectError } from "../../errors/ClusterError.ts"
import type { Member } from "../../nodes/Member.ts"
import type { Peer } from "../../nodes/Peer.ts"
import * as PeerModule from "../../nodes/Peer.ts"
import type { Peers } from "../../cluster/internal/types/peerStatus.ts"
import { maxLinkFrame } from "../../protocol/wire/frames.ts"
import { decodeLinkFrame, encodeLinkFrame } from "../../protocol/wire/linkFrames.ts"
import * as Reason from "../../errors/internal/reasons.ts"
import type { DialContext } from "../../cluster/internal/handshake/dialContext.ts"
import { decodeReport } from "../../cluster/internal/events/reports.ts"
import { notConnected } from "../../cluster/internal/handshake/connectErrors.ts"
import { dialNode, failed, type NodeLink } from "./dialNode.ts"

/** The timeout for the answer of a node, in milliseconds. */
const answerTimeout = 5_000

/** A request for a report. */
export interface Inquiry<A> {
  readonly question: string
  /** Decodes the report; `undefined` if it is malformed. */
  readonly decode: (text: string) => A | undefined
}

/** The request for the peers and links of a node. */
export const peersInquiry: Inquiry<Peers> = { question: "", decode: decodeReport }

/**
 * Returns the addresses at which to try a member, as peers: the one that has worked before, or else those it
 * advertises.
 */
export const waysToReach = ({ addresses, name }: Member, reached?: ReadonlyMap<string, Peer>): ReadonlyArray<Peer> => {
  const known = reached?.get(name)
  if (known !== undefined) return [known]
  return addresses.length > 0 ? addresses.map((address) => ({ name, address })) : [{ name }]
}

/** Dials a node and requests a report. */
export const askNode = <A>(
  context: DialContext,
  peer: Peer,
  attempt: number,
  { decode, question }: Inquiry<A>
): Effect.Effect<A, ConnectError> => {
  const subject = PeerModule.format(peer)
  return Effect.gen(function* () {
    const link = yield* dialNode(context, peer, subject, attempt)
    const text = yield* Effect.timeoutOrElse(requestReport(link, subject, question), {
      duration: answerTimeout,
      orElse: () => Effect.fail(failed(subject, Reason.sentence("hangs", `no response within ${answerTimeout} ms`)))
    })
    return decode(text) ?? (yield* notConnected(subject, "malformed"))
  }).pipe(Effect.scoped)
}

const requestReport = Effect.fnUntraced(function* ({ connection, rest }: NodeLink, subject: string, question: string) {
  connection.limitFrames(maxLinkFrame)
  const ended = (error: { readonly reason: { readonly message: string } }) =>
    failed(subject, `the link closed: ${error.reason.message}`)
  yield* Effect.mapError(connection.send([encodeLinkFrame({ _tag: "Inquire", question })]), ended)
  for (let frames = rest; ; frames = yield* Effect.mapError(connection.receive, ended)) {
    for (const bytes of frames) {
      const frame = decodeLinkFrame(bytes)
      if (frame.ok && frame.value._tag === "Report") return frame.value.text
    }
  }
})
