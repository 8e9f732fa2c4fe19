/**
 * Effect repeats an ordinary call without end, so a call that crashes its server would take down every runner. This sends such a call
 * again only once, and lets it fail when a second runner has gone down during it.
 *
 * An attempt that fails is only remembered. It counts when the call is about to be sent again and that runner has gone down since the
 * attempt began, so a broken link, a move and a deploy count for nothing.
 */
import * as Quarantine from "@gc/core/unstable/Quarantine"
import { printable } from "@gc/core/unstable/Safeguards"
import { AlreadyProcessingMessage, EntityNotAssignedToRunner } from "effect/cluster/ClusterError"
import { Persisted } from "effect/cluster/ClusterSchema"
import type { RunnerAddress } from "effect/cluster/RunnerAddress"
import * as Clock from "effect/Clock"
import * as Context from "effect/Context"
import * as Effect from "effect/Effect"
import * as Option from "effect/Option"
import type { Correction, Outgoing } from "../corrections/correction.ts"
import { formatRunnerAddress } from "../runners/runnerAddress.ts"

/** A failed attempt. */
interface Attempt {
  readonly runner: RunnerAddress
  /** How many deaths this node had seen when the attempt began. */
  readonly deathsBefore: number
}

/** Of the errors in the type of Effect's clients, this is the one that says that the handler may have run. */
const lostError = ({ envelope }: Outgoing, tag: string, nodes: ReadonlyArray<string>): AlreadyProcessingMessage => {
  const { address, requestId } = envelope
  const error = new AlreadyProcessingMessage({ address, envelopeId: requestId })
  const message = printable(
    `the call ${tag} to ${address.entityType} ${JSON.stringify(address.entityId)} is not repeated again, because ` +
      `${nodes.join(" and ")} went down during it, and it may be what crashes the servers`
  )
  return Object.defineProperty(error, "message", { value: message })
}

export const lostCalls: Correction = ({ down }) => {
  /** The first failed attempt on each runner, by the runner's formatted address. */
  const attempts = new WeakMap<Outgoing, Map<string, Attempt>>()

  const remember = (message: Outgoing, attempt: Attempt): void => {
    if (message._tag !== "OutgoingRequest" || Context.get(message.annotations, Persisted)) return
    attempts.getOrInsert(message, new Map()).getOrInsert(formatRunnerAddress(attempt.runner), attempt)
  }

  /** Runs `send`, unless the call has to end or to wait. Effect repeats a call that isn't assigned to a runner. */
  const checked = <E>(
    message: Outgoing,
    send: Effect.Effect<void, E>
  ): Effect.Effect<void, E | AlreadyProcessingMessage | EntityNotAssignedToRunner> => {
    const failed = attempts.get(message)
    if (failed === undefined || message._tag !== "OutgoingRequest") return send
    return Effect.gen(function* () {
      const { address, tag } = message.envelope
      const now = yield* Clock.currentTimeMillis
      // A stream can run for so long that two deaths have nothing to do with each other.
      const deaths = [...failed].flatMap(([key, { deathsBefore, runner }]) => {
        const death = down.deathOf(key)
        const counts = death !== undefined && death.index >= deathsBefore && now - death.at < Quarantine.healthyAfter
        return counts ? [{ node: runner.host, at: death.at }] : []
      })
      const [first, second] = deaths
      if (first !== undefined && second !== undefined) return yield* lostError(message, tag, [first.node, second.node])
      const isEarly = first !== undefined && Math.abs(now - first.at) < Quarantine.quarantineAfter(1, true)
      if (isEarly && (yield* down.isLastIn(address.shardId.group)))
        return yield* new EntityNotAssignedToRunner({ address })
      return yield* send
    })
  }

  const watched = <E extends { readonly _tag: string }>(
    message: Outgoing,
    runner: RunnerAddress,
    send: Effect.Effect<void, E>
  ): Effect.Effect<void, E | AlreadyProcessingMessage | EntityNotAssignedToRunner> => {
    const deathsBefore = down.count()
    return Effect.tapError(checked(message, send), (error) =>
      error._tag === "RunnerUnavailable" ? Effect.sync(() => remember(message, { runner, deathsBefore })) : Effect.void
    )
  }

  return {
    runners: (base) => ({
      sendLocal: (options) => checked(options.message, base.sendLocal(options)),
      send: (options) => watched(options.message, options.address, base.send(options)),
      // An ordinary call with `discard` goes this way.
      notify: (options) =>
        Option.isSome(options.address)
          ? watched(options.message, options.address.value, base.notify(options))
          : base.notify(options)
    })
  }
}
