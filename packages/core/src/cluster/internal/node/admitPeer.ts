import * as Effect from "effect/Effect"
import * as Predicate from "effect/Predicate"
import type { NodeName } from "../../../nodes/NodeName.ts"
import { certifies } from "../../../protocol/handshake/certificates.ts"
import { codes } from "../../../protocol/handshake/decisions.ts"
import { type Identity, isObserver } from "../../../protocol/wire/identity.ts"
import type { Connection } from "../../../transport/Transport.ts"
import { copyOfError } from "../../../safeguards/internal/foreign.ts"
import { endingWith } from "../../../safeguards/internal/logLines.ts"
import { withoutContext } from "../../../safeguards/internal/noContext.ts"
import type { Engine } from "./engine.ts"
import type { Verdict } from "../handshake/runHandshake.ts"
import { show } from "../../../options/internal/optionValues.ts"

const notAdmitted: Verdict = { decision: codes.not_admitted, retryAfterMs: 0, knownGeneration: 0 }

/**
 * Returns the verdict on an authenticated peer. If the certificate names another node, or the option `admit` refuses the peer, it is refused
 * and `onRefused` is called; otherwise `verdict` decides. Observers are never members, so neither applies to them.
 */
export const admitPeer = (
  engine: Engine,
  connection: Connection,
  peer: Identity,
  verdict: Effect.Effect<Verdict>,
  onRefused: () => void
): Effect.Effect<Verdict> => {
  const problem = isObserver(peer) ? undefined : findAdmissionProblem(engine, connection, peer)
  if (problem === undefined) return verdict
  return Effect.sync(() => {
    engine.metrics.add("not_admitted")
    engine.log.warn(problem.key, endingWith(problem.text, "not_admitted"), {
      peer: peer.name,
      remote: connection.remote,
      ...(problem.detail !== undefined && { detail: problem.detail })
    })
    onRefused()
    return notAdmitted
  })
}

interface Problem {
  /** The warning is logged at most once a minute per key. */
  readonly key: string
  readonly text: string
  readonly detail?: string
}

const findAdmissionProblem = (engine: Engine, connection: Connection, peer: Identity): Problem | undefined => {
  const { proof } = connection
  const key = `not admitted ${peer.name}`
  if (proof._tag === "Mtls" && !certifies(proof.names, peer.name)) {
    return {
      key,
      text: "refused a node, because its certificate does not match its name; the certificate needs either the host from the node name as a DNS or IP name, or a URI of gc: followed by the node name"
    }
  }
  const { admit } = engine.parts
  if (admit === undefined) return undefined
  const { addresses, appVersion } = peer
  try {
    const result: unknown = withoutContext(admit, { name: peer.name as NodeName, addresses, appVersion })
    if (result === true) return undefined
    if (result === false) return { key, text: "refused a node, because the admit option returned false" }
    // The promise is ignored, but its rejection must not end the program.
    if (Predicate.isPromise(result)) result.catch(() => undefined)
    const text =
      "refused a node, because the admit option did not return true or false; make it return a boolean, not a promise"
    return { key: "admit answers", text, detail: Predicate.isPromise(result) ? "a promise" : show(result) }
  } catch (error) {
    const text =
      "refused a node, because the admit option threw an error; no node can join as long as it keeps throwing"
    return { key: "admit throws", text, detail: copyOfError(error).message }
  }
}
