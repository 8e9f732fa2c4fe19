import * as Cause from "effect/Cause"
import * as Effect from "effect/Effect"
import * as Exit from "effect/Exit"
import * as Option from "effect/Option"
import * as Schedule from "effect/Schedule"
import * as Scope from "effect/Scope"
import * as Address from "../../../nodes/Address.ts"
import type { Source } from "../../../discovery/Discovery.ts"
import * as LocalMachine from "../../../os/internal/localMachine.ts"
import { defaultPort } from "../../../discovery/NameResolver.ts"
import type { LinkSecurity, Listener, Transport } from "../../../transport/Transport.ts"
import type { TransportError } from "../../../errors/TransportError.ts"
import { makeAcceptor } from "./acceptor.ts"
import { backoff } from "../../../safeguards/internal/backoff.ts"
import type { Engine } from "./engine.ts"
import { detailOf } from "./logEnd.ts"

/** Once a listener has worked for this many milliseconds, the backoff for reopening it is reset. */
const healthyAfter = 30_000

/** The interval between checks for a free file descriptor. */
const descriptorInterval = "10 seconds"

/** A listener, and the scope that closes it. */
export interface Listening {
  readonly listener: Listener
  readonly scope: Scope.Closeable
}

/** Opens a listener in a child scope, so that it can be closed on its own as well as with the given scope. */
export const listen = (
  transport: Transport["Service"],
  security: LinkSecurity,
  scope: Scope.Scope
): Effect.Effect<Listening, TransportError> =>
  Effect.flatMap(Scope.fork(scope), (own) =>
    Scope.provide(transport.listen(security), own).pipe(
      Effect.map((listener) => ({ listener, scope: own })),
      Effect.onError(() => Scope.close(own, Exit.void))
    )
  )

/**
 * Returns the function that logs that the node listens on a free port because the default one is taken. Returns
 * `undefined`, which forbids that fallback, if no discovery would tell other nodes the port.
 */
export const portFallbackFor = (discovery: Source): ((port: number) => Effect.Effect<void>) | undefined => {
  if (discovery.announces !== true) return undefined
  const others = (discovery.sources ?? []).filter(({ announces }) => announces !== true).map(({ name }) => name)
  return (port) => {
    const moved = `the default port ${defaultPort} is taken, so this node listens on port ${port} instead`
    const fix = 'stop the process that is using it, or set the transport\'s "port" option'
    return others.length === 0
      ? Effect.logInfo(`${moved}; if a firewall only lets the default port through, ${fix}`)
      : Effect.logWarning(
          `${moved}; nodes that expect it on the default port, as the ${others.join(" and ")} discovery may, will not find it there; ${fix}`
        )
  }
}

/** Accepts connections until the listener fails, and returns the reason. */
const acceptUntilFailure = (accepting: Effect.Effect<void, TransportError>): Effect.Effect<string> =>
  Effect.as(accepting, "it stopped accepting connections").pipe(
    Effect.catchCause((cause) =>
      Cause.hasInterruptsOnly(cause) ? Effect.failCause(cause as Cause.Cause<never>) : Effect.succeed(detailOf(cause))
    )
  )

/**
 * Warns when this process has no file descriptor for incoming connections. libuv closes them then without an event in Node, and peers only
 * see a reset.
 */
const watchDescriptors = ({ log }: Engine): Effect.Effect<void> =>
  Effect.sync(() =>
    Option.match(LocalMachine.descriptorShortage(1), {
      onNone: () => {},
      onSome: (why) => log.warn("no descriptor", `peers cannot connect to this node: ${why}`, {})
    })
  ).pipe(Effect.repeat(Schedule.spaced(descriptorInterval)), Effect.asVoid)

/**
 * Accepts connections as long as the cluster is open. A failed listener is closed and reopened, and `onReopened` called. Links that it
 * accepted before stay.
 */
export const keepListening = Effect.fnUntraced(function* (
  engine: Engine,
  first: Listening,
  open: Effect.Effect<Listening, TransportError>,
  onReopened: (listener: Listener) => void
): Effect.fn.Return<never> {
  const { log, metrics } = engine
  const accept = makeAcceptor(engine)
  engine.parts.fork(watchDescriptors(engine))
  let delays = yield* Schedule.toStepWithSleep(backoff)
  const delay = Effect.suspend(() => Effect.ignore(delays(undefined)))
  let { listener, scope } = first
  for (;;) {
    const since = engine.now()
    const detail = yield* acceptUntilFailure(accept(listener))
    metrics.add("listener_broken")
    const text = "existing links stay open, but peers cannot connect to this node until gc has reopened the listener"
    log.write("Error", `the listener failed: ${detail}; ${text}`, {})
    yield* Scope.close(scope, Exit.void)
    if (engine.now() - since >= healthyAfter) delays = yield* Schedule.toStepWithSleep(backoff)
    const again = Effect.andThen(delay, Effect.catchDefect(open, Effect.fail)).pipe(
      Effect.tapError((error) =>
        Effect.sync(() =>
          log.write("Debug", "cannot reopen the listener yet, but gc will keep trying", {
            detail: detailOf(Cause.fail(error))
          })
        )
      )
    )
    ;({ listener, scope } = yield* Effect.eventually(again))
    onReopened(listener)
    log.write("Info", "reopened the listener, so peers can connect again", {
      addresses: listener.addresses.map(Address.format).join(" ")
    })
  }
})
