/** Connects an extension to the engine of its node. */
import * as Effect from "effect/Effect"
import * as Stream from "effect/Stream"
import { frameCost } from "../../../protocol/channel/sendWindow.ts"
import { ownPrefix } from "../../../protocol/wire/ownChannels.ts"
import { soon } from "../../../safeguards/internal/soon.ts"
import { timeoutWhileRunning } from "../../../safeguards/internal/whileRunning.ts"
import { ChannelError, NotConnected } from "../../ChannelError.ts"
import { senderOf } from "../channel/byteChannel.ts"
import type { Mailbox } from "../channel/mailbox.ts"
import { eventOf } from "../events/publicView.ts"
import type { Declaration, NodeInternals, OwnExtension, OwnListener } from "../extension/privateParts.ts"
import { LinkWaits } from "./linkWaits.ts"
import { type JoinedSteps, joinWithSteps } from "../shutdown/extensionSteps.ts"
import type { Message } from "../types/channel.ts"
import type { MemberChange } from "../types/extension.ts"
import type { Engine } from "./engine.ts"
import type { NodeMetadata } from "./nodeMetadata.ts"

/** How long an extension that closes waits for its last frames to be written, in milliseconds. */
const flushTimeout = 1_000

/** Passes the member events to a listener as they happen. `catchUp` passes on those that are waiting, and `end` stops. */
const followMembers = (
  { fork, hub, links, self }: Pick<Engine, "hub" | "links"> & Pick<NodeInternals, "fork" | "self">,
  key: string,
  { afterMembers, mustWait, onEnd, onLinkBreak, onMember }: OwnListener
): { readonly catchUp: () => void; readonly end: () => void } => {
  const events = hub.subscribe()
  const breaks =
    onLinkBreak && fork(Stream.runForEach(links.breaks.stream, (node) => Effect.sync(() => onLinkBreak(node))))
  let state: "idle" | "catchingUp" | "ended" = "idle"
  const end = (): void => {
    if (state === "ended") return
    state = "ended"
    hub.unsubscribe(events)
    breaks?.interruptUnsafe()
    onEnd?.()
  }
  const passOn = (): void => {
    for (const event of events.take()) {
      if (event._tag === "NameConflict" || event._tag === "Removed" || state === "ended") continue
      const isGone = event._tag === "Down" || event._tag === "Left"
      onMember?.(eventOf(event, self.name) as MemberChange, isGone ? undefined : event.member.metadata[key])
    }
  }
  const catchUp = (): void => {
    if (state !== "idle" || (!events.ready && !hub.ended)) return
    if (mustWait?.() === true) return soon(catchUp)
    state = "catchingUp"
    try {
      while (events.ready) passOn()
    } finally {
      if (state === "catchingUp") state = "idle"
    }
    if (hub.ended) end()
    else afterMembers?.()
  }
  events.follow(catchUp)
  return { catchUp, end }
}

/** Passes each frame of a mailbox to a listener, after the member events that came before it. */
const followFrames = (mailbox: Mailbox, catchUp: () => void, onFrame: NonNullable<OwnListener["onFrame"]>): void => {
  const pass = ({ from, message }: Message<Uint8Array>): true => {
    onFrame(from, message)
    return true
  }
  mailbox.listener = () => {
    catchUp()
    while (mailbox.next(pass) === true);
  }
  mailbox.listener()
}

/** Opens an extension. Returns `undefined` if its name is taken. */
export const extend = (
  engine: Engine,
  node: Omit<NodeInternals, "channels" | "extend">,
  metadata: NodeMetadata,
  { entries = [], givesWay = false, name, key = `gc.${name}`, toleratesLoss = false }: Declaration
): OwnExtension | undefined => {
  const { breaks, hub, links, mailboxes, shutdown } = engine
  const channel = ownPrefix + name
  const mailbox = mailboxes.open(channel)
  if (mailbox === undefined) return undefined
  if (!toleratesLoss) shutdown.awaitSent(channel)
  metadata.declare(entries)
  const setEntry = metadata.setterFor(key, givesWay)
  const sender = senderOf(engine, channel)
  let isClosed = false
  const isOpen = (): boolean => !isClosed && !hub.ended
  const waits = new LinkWaits(engine, isOpen)
  const joined: Array<JoinedSteps> = []
  /** What has to be undone when the extension closes. */
  const endings: Array<() => void> = []

  /** Writes the queued frames, which a change of the metadata would overtake. Returns whether none is left waiting for credit. */
  const flush = (): boolean => {
    const isWaiting = (to: string): boolean =>
      links.linkTo(to)?.queues.some((queue) => queue.channel === channel) === true
    const waiting = links.reachableNames.filter(isWaiting)
    for (const to of waiting) links.linkTo(to)?.flush()
    return !waiting.some(isWaiting)
  }

  const runSteps = (step: "finish" | "goodbye"): Effect.Effect<void> =>
    Effect.forEach(joined, (steps) => steps[step], { concurrency: "unbounded", discard: true })

  const lastSteps = Effect.gen(function* () {
    yield* runSteps("finish")
    yield* runSteps("goodbye")
    // The frames that are still waiting after this are sent anyway, but after the withdrawal.
    if (!hub.ended && !flush())
      yield* timeoutWhileRunning(shutdown.readers.poller.until(flush), flushTimeout, shutdown.timers.sleep)
  })

  const release = (): void => {
    if (isClosed) return
    isClosed = true
    for (const end of endings) end()
    mailboxes.close(channel)
    setEntry(undefined)
  }

  const closed = (to: string): ChannelError =>
    new ChannelError({ channel, node: to, reason: new NotConnected({ detail: "this extension has closed" }) })

  return {
    ...node,
    channel,
    isOpen,
    listen: (listener) => {
      const { catchUp, end } = followMembers({ fork: node.fork, hub, links, self: node.self }, key, listener)
      endings.push(end)
      if (isClosed) end()
      catchUp()
      if (listener.onFrame !== undefined) followFrames(mailbox, catchUp, listener.onFrame)
      return catchUp
    },
    trySend: (to, frame) =>
      !waits.has(to) && links.linkTo(to)?.trySend(channel, [frame], frame.length + frameCost, undefined) === true,
    send: (to, frame) =>
      Effect.flatMap(waits.until(to), (hasLink) => {
        if (isClosed) return Effect.fail(closed(to))
        // A new run of the member may have a link by now, and must not get the frames of the old one.
        const isReplaced = !hasLink && links.linkTo(to) !== undefined
        return isReplaced
          ? Effect.fail(new ChannelError({ channel, node: to, reason: new NotConnected() }))
          : sender.send(to, frame)
      }),
    sendAll: sender.sendAll,
    awaitLink: (to) => waits.until(to),
    announce: (value) =>
      Effect.suspend(() => {
        if (isClosed) return Effect.void
        flush()
        const refusal = setEntry(value)
        return refusal === undefined ? Effect.void : Effect.fail(refusal)
      }),
    onShutdown: (steps) => {
      const own = joinWithSteps(shutdown, steps, (step) => {
        const work =
          step === "finish"
            ? "finish its work and its frames; make those faster, or raise drainTimeout"
            : "say goodbye; make that step faster"
        engine.log.warn(`${step} ${name}`, `stopped waiting for the extension ${name} to ${work}`, {})
      })
      joined.push(own)
      endings.push(own.leave)
    },
    report: (read) => void endings.push(node.tools.addRows("extensions", () => [{ name, counts: read() }])),
    reading: {
      mailbox,
      holdOthers: (isHeld) => mailboxes.hold(isHeld),
      isInStep: () => engine.isStepping,
      breaks,
      intakes: mailboxes.intakes
    },
    spareRoom: metadata,
    close: toleratesLoss ? Effect.sync(release) : Effect.ensuring(lastSteps, Effect.sync(release))
  }
}
