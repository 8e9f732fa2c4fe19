import { isArrayNonEmpty, type NonEmptyReadonlyArray } from "effect/Array"
import * as Clock from "effect/Clock"
import * as Effect from "effect/Effect"
import * as Latch from "effect/Latch"
import * as Stream from "effect/Stream"
import type { ConnectError } from "../../errors/ClusterError.ts"
import type { ClusterEvent } from "../../nodes/ClusterEvent.ts"
import type { Activity, Heard, Silent, Synced } from "../Observer.ts"
import type { Peer } from "../../nodes/Peer.ts"
import * as PeerModule from "../../nodes/Peer.ts"
import { limits } from "../../protocol/node/base/limits.ts"
import { decodeObservation, type Observation } from "../../protocol/node/membership/observation.ts"
import { maxLinkFrame } from "../../protocol/wire/frames.ts"
import { decodeLinkFrame, encodeLinkFrame } from "../../protocol/wire/linkFrames.ts"
import * as Reason from "../../errors/internal/reasons.ts"
import type { Connection } from "../../transport/Transport.ts"
import { activityQuestion, decodeActivity } from "./activity/format.ts"
import { eventOf } from "../../cluster/internal/events/publicView.ts"
import type { DialContext } from "../../cluster/internal/handshake/dialContext.ts"
import { dialNode, failed } from "./dialNode.ts"

type ObservedEvent = ClusterEvent | Synced | Silent | Heard | Activity

/** The delay between a report of activity and the next question, in milliseconds. */
const activityDelay = 2_000

/** Dials a node and emits what it reports about the members until the link ends. `hearing` and `activity` add their events. */
export const observeNode = (
  context: DialContext,
  peer: Peer,
  attempt: number,
  hearing: boolean,
  activity: boolean
): Stream.Stream<ObservedEvent, ConnectError> => {
  const subject = PeerModule.format(peer)
  return Stream.fromPull(
    Effect.gen(function* () {
      const { connection, rest } = yield* dialNode(context, peer, subject, attempt)
      const observation = new ObserverLink(connection, subject, yield* Clock.Clock, rest, hearing)
      yield* Effect.forkScoped(observation.sendHeartbeats)
      if (activity) yield* Effect.forkScoped(observation.inquire)
      return observation.pull
    })
  ).pipe(Stream.scoped)
}

const loggingDefects = Effect.ignoreCause({
  log: "Error",
  message: "a background fiber of an observer failed; this is a bug in gc, so please report it"
})

/** The link from an observer to a node. */
class ObserverLink {
  readonly #connection: Connection
  readonly #subject: string
  readonly #clock: Clock.Clock
  readonly #hearing: boolean
  #frames: ReadonlyArray<Uint8Array>
  #receivedAt: number
  #isSilent = false
  #isAsking = false
  #seq = 0
  /** Opens when the node has reported its activity. */
  readonly #reported = Latch.makeUnsafe()
  #end: ConnectError | undefined

  constructor(
    connection: Connection,
    subject: string,
    clock: Clock.Clock,
    frames: ReadonlyArray<Uint8Array>,
    hearing: boolean
  ) {
    connection.limitFrames(maxLinkFrame)
    this.#connection = connection
    this.#subject = subject
    this.#clock = clock
    this.#frames = frames
    this.#hearing = hearing
    this.#receivedAt = clock.currentTimeMillisUnsafe()
  }

  /** Sends the HEARTBEATs that keep the link alive. If the link ends, `pull` fails. */
  readonly sendHeartbeats: Effect.Effect<void> = Effect.suspend(() => {
    this.#seq = (this.#seq + 1) >>> 0
    const age = Math.max(0, Math.round(this.#clock.currentTimeMillisUnsafe() - this.#receivedAt))
    const lastRecvAgeMs = Math.min(0xffff_ffff, age)
    const frame = encodeLinkFrame({ _tag: "Heartbeat", seq: this.#seq, ackRequested: false, lastRecvAgeMs })
    return this.#connection.send([frame])
  }).pipe(Effect.andThen(Effect.sleep(limits.observerHeartbeat)), Effect.forever, Effect.ignore, loggingDefects)

  /** Asks for the activity of the node, and again after each report. */
  readonly inquire: Effect.Effect<void> = Effect.suspend(() => {
    this.#reported.closeUnsafe()
    this.#isAsking = true
    return this.#connection.send([encodeLinkFrame({ _tag: "Inquire", question: activityQuestion })])
  }).pipe(
    Effect.andThen(this.#reported.await),
    Effect.andThen(Effect.sleep(activityDelay)),
    Effect.forever,
    Effect.ignore,
    loggingDefects
  )

  /** The next events. Fails once the link has ended. */
  readonly pull: Effect.Effect<NonEmptyReadonlyArray<ObservedEvent>, ConnectError> = Effect.suspend(() => {
    if (this.#end !== undefined) return Effect.fail(this.#end)
    const events: Array<ObservedEvent> = []
    const answers: Array<Uint8Array> = []
    for (const frame of this.#frames) if (this.#end === undefined) this.#onFrame(frame, events, answers)
    this.#frames = []
    const answered = isArrayNonEmpty(answers) ? this.#send(answers) : Effect.void
    if (isArrayNonEmpty(events)) return Effect.as(answered, events)
    return this.#end === undefined ? Effect.andThen(answered, this.#receive) : Effect.fail(this.#end)
  })

  #send(frames: NonEmptyReadonlyArray<Uint8Array>): Effect.Effect<void> {
    // If the link has ended, the next read fails.
    return Effect.ignore(this.#connection.send(frames))
  }

  readonly #receive: Effect.Effect<NonEmptyReadonlyArray<ObservedEvent>, ConnectError> = Effect.suspend(() => {
    const age = this.#clock.currentTimeMillisUnsafe() - this.#receivedAt
    const reportsSilence = this.#hearing && !this.#isSilent
    return this.#connection.receive.pipe(
      Effect.mapError((error) => failed(this.#subject, `the link closed: ${error.reason.message}`)),
      Effect.map(this.#onReceived),
      Effect.timeoutOrElse({
        duration: Math.max(0, (reportsSilence ? limits.observerDoubt : limits.observerSilence) - age),
        orElse: () => {
          if (!reportsSilence) {
            return Effect.fail(failed(this.#subject, Reason.sentence("watch_silent")))
          }
          this.#isSilent = true
          return Effect.succeed<NonEmptyReadonlyArray<ObservedEvent>>([{ _tag: "Silent" }])
        }
      }),
      Effect.flatMap((events) => (events === undefined ? this.pull : Effect.succeed(events)))
    )
  })

  /**
   * Stores received frames for the next `pull`. If the node had been reported as silent, it returns a `Heard` event.
   */
  readonly #onReceived = (
    frames: NonEmptyReadonlyArray<Uint8Array>
  ): NonEmptyReadonlyArray<ObservedEvent> | undefined => {
    this.#receivedAt = this.#clock.currentTimeMillisUnsafe()
    this.#frames = frames
    if (!this.#isSilent) return undefined
    this.#isSilent = false
    return [{ _tag: "Heard" }]
  }

  #onFrame(bytes: Uint8Array, events: Array<ObservedEvent>, answers: Array<Uint8Array>): void {
    const decoded = decodeLinkFrame(bytes)
    if (!decoded.ok) return this.#malformed(decoded.reason)
    const frame = decoded.value
    switch (frame._tag) {
      case "Event": {
        const observation = decodeObservation(frame.body)
        if (observation.ok) events.push(observedEvent(observation.value))
        else this.#malformed(observation.reason)
        return
      }
      case "Heartbeat":
        if (frame.ackRequested) answers.push(encodeLinkFrame({ _tag: "HeartbeatAck", seq: frame.seq }))
        return
      case "Report": {
        if (!this.#isAsking) return this.#malformed("the node sent a report that the observer has not asked for")
        this.#isAsking = false
        const activity = decodeActivity(frame.text)
        if (activity === undefined) return this.#malformed("the node sent an invalid report of its activity")
        events.push(activity)
        this.#reported.openUnsafe()
        return
      }
      case "HeartbeatAck":
        return
      case "Leave":
        this.#end = failed(this.#subject, Reason.sentence("watch_left"), "shutting_down")
        return
      case "Goaway":
        this.#end = failed(this.#subject, Reason.sentence("watch_ended", frame.reason))
        return
      default:
        this.#malformed(`the node sent ${frame._tag}, which is not allowed on a link to an observer`)
    }
  }

  #malformed(reason: string): void {
    this.#end = failed(this.#subject, Reason.sentence("malformed", reason), "malformed")
  }
}

/** The event as programs receive it. No member in it is `self`, because no node has an empty name. */
const observedEvent = (observation: Observation): ObservedEvent =>
  observation._tag === "Synced" ? observation : eventOf(observation, "")
