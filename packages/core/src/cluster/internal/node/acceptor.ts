import * as Effect from "effect/Effect"
import * as Exit from "effect/Exit"
import * as Fiber from "effect/Fiber"
import * as Option from "effect/Option"
import * as Scope from "effect/Scope"
import { codeName } from "../../../protocol/handshake/decisions.ts"
import { type Unproven, UnprovenConnections } from "../../../protocol/handshake/unproven.ts"
import * as Reason from "../../../errors/internal/reasons.ts"
import type { Connection, Listener } from "../../../transport/Transport.ts"
import { ConnectTimeout, TransportError } from "../../../errors/TransportError.ts"
import { endingWith } from "../../../safeguards/internal/logLines.ts"
import { refusalReason } from "../diagnosis/steps.ts"
import { admitPeer } from "./admitPeer.ts"
import type { Engine } from "./engine.ts"
import { configFor, type Handshake, handshakeTimeout, respond } from "../handshake/runHandshake.ts"
import type { Link } from "../link/link.ts"
import { logEnd } from "./logEnd.ts"
import { runLink } from "./runLink.ts"
import { WakeTimer } from "./wakeTimer.ts"

/** An incoming connection during its handshake. */
class Handshaking implements Unproven {
  readonly host: string | undefined
  readonly link: Link
  readonly timeoutAt: number
  progress = 0
  fiber: Fiber.Fiber<void> | undefined

  constructor(host: string | undefined, link: Link) {
    this.host = host
    this.link = link
    this.timeoutAt = link.heardAt + handshakeTimeout
  }

  get heardAt(): number {
    return this.link.heardAt
  }
}

/** Accepts connections, each in its own fiber. The limits for unauthenticated connections apply to all listeners together. */
export const makeAcceptor = (engine: Engine): ((listener: Listener) => Effect.Effect<never, TransportError>) => {
  const { fork, maxPendingPerHost } = engine.parts
  const unauthenticated = new UnprovenConnections<Handshaking>({ maxPerHost: maxPendingPerHost })
  // One timer for all handshakes: a timeout around each would take two more fibers.
  const onDue = (): void => {
    for (const entry of unauthenticated) {
      if (entry.timeoutAt > engine.now()) return timer.set(entry.timeoutAt)
      unauthenticated.delete(entry)
      timeOut(engine, entry)
    }
  }
  const timer = new WakeTimer(() => engine.now(), onDue, fork)
  const acceptOne = (listener: Listener) =>
    Effect.uninterruptibleMask((restore) =>
      Effect.gen(function* () {
        const scope = yield* Scope.make()
        const connection = yield* restore(Scope.provide(listener.accept, scope)).pipe(
          Effect.onError(() => Scope.close(scope, Exit.void))
        )
        const host = Option.getOrUndefined(connection.remoteHost)
        if (unauthenticated.isCrowded(host)) {
          engine.metrics.add("connections_refused")
          const text = "refused a connection, because too many handshakes from its host are in progress"
          engine.log.writeLimited("Info", "crowded", text, { remote: connection.remote })
          fork(Scope.close(scope, Exit.void))
          return
        }
        // Refresh each connection's time of last activity, because the one that has been silent longest is about to be
        // closed.
        if (unauthenticated.isFull) for (const { link } of unauthenticated) link.observe(engine.now())
        const entry = new Handshaking(host, engine.links.make(connection))
        const evicted = unauthenticated.add(entry)
        if (evicted !== undefined) evict(engine, evicted)
        const [oldest = entry] = unauthenticated
        timer.set(oldest.timeoutAt)
        const served = runIncoming(engine, entry, () => unauthenticated.delete(entry))
        entry.fiber = fork(
          Effect.ensuring(
            served,
            Effect.suspend(() => {
              unauthenticated.delete(entry)
              return Scope.close(scope, Exit.void)
            })
          )
        )
      })
    )
  return (listener) => Effect.forever(acceptOne(listener))
}

const abort = (engine: Engine, { fiber }: Handshaking): void => {
  if (fiber !== undefined) engine.parts.fork(Effect.asVoid(Fiber.interrupt(fiber)))
}

const evict = (engine: Engine, entry: Handshaking): void => {
  engine.metrics.add("connections_evicted")
  const text = "closed a connection during its handshake, to make room for a new one"
  engine.log.writeLimited("Info", "evicted", text, { remote: entry.link.connection.remote })
  abort(engine, entry)
}

const timeOut = (engine: Engine, entry: Handshaking): void => {
  const reason = new ConnectTimeout({ millis: handshakeTimeout })
  const address = entry.link.connection.remote
  logRefusal(engine, entry, Exit.fail(new TransportError({ transport: engine.parts.transport.name, address, reason })))
  abort(engine, entry)
}

const runIncoming = (engine: Engine, entry: Handshaking, onEnd: () => void): Effect.Effect<void> => {
  const { link } = entry
  return answerHandshake(engine, entry).pipe(
    Effect.onInterrupt(() => Effect.sync(() => engine.dropLink(link))),
    Effect.exit,
    Effect.flatMap((exit) => {
      onEnd()
      if (Exit.isSuccess(exit) && exit.value._tag === "Open") return runLink(engine, link, exit.value.rest)
      return Effect.sync(() => {
        logRefusal(engine, entry, exit)
        engine.dropLink(link)
      })
    })
  )
}

const answerHandshake = (engine: Engine, entry: Handshaking): Effect.Effect<Handshake, TransportError> => {
  const { link } = entry
  return respond({
    connection: link.connection,
    config: configFor(engine.state.self.cluster, engine.parts.keyring, link.connection),
    identity: () => engine.identity(0, undefined),
    nonce: engine.parts.nonce(),
    onProgress: () => {
      entry.progress++
    },
    decide: (peer) => {
      const verdict = engine.requestVerdict({ _tag: "Authenticated", link: link.id, peer, host: entry.host })
      return admitPeer(engine, link.connection, peer, verdict, () => undefined)
    },
    onReady: (decision, knownGeneration) => engine.dispatch({ _tag: "Ready", link: link.id, decision, knownGeneration })
  })
}

/** Logs and counts an incoming handshake that failed. */
const logRefusal = (
  engine: Engine,
  { link, progress }: Handshaking,
  exit: Exit.Exit<Handshake, TransportError>
): void => {
  if (Exit.isFailure(exit)) {
    engine.metrics.add("handshakes_broken")
    logEnd(engine, "a handshake failed", exit.cause, link)
    return
  }
  if (exit.value._tag !== "Failed") return
  const { code, reason } = exit.value
  engine.metrics.add("handshakes_failed")
  const why = refusalReason(code, progress > 0)
  const text = endingWith(`refused a connection: ${Reason.sentence(why, reason)}`, Reason.codeOf(why))
  engine.log.warn(`in ${code} ${hostOf(link.connection)}`, text, {
    remote: link.connection.remote,
    reason: codeName(code) ?? code
  })
}

const hostOf = (connection: Connection): string => Option.getOrElse(connection.remoteHost, () => connection.remote)
