/** Connects an extension to the engine of its node. */
import * as Effect from "effect/Effect"
import * as Stream from "effect/Stream"
import { frameCost } from "../../../protocol/channel/sendWindow.ts"
import { ownPrefix } from "../../../protocol/wire/ownChannels.ts"
import { soon } from "../../../safeguards/internal/soon.ts"
import { ChannelError, NotConnected } from "../../ChannelError.ts"
import { senderOf } from "../channel/byteChannel.ts"
import type { Mailbox } from "../channel/mailbox.ts"
import { eventOf } from "../events/publicView.ts"
import type { Declaration, NodeInternals, OwnExtension, OwnListener } from "../extension/privateParts.ts"
import { LinkWaits } from "./linkWaits.ts"
import { joinWithSteps } from "../shutdown/extensionSteps.ts"
import type { Message } from "../types/channel.ts"
import type { MemberChange } from "../types/extension.ts"
import type { Engine } from "./engine.ts"
import type { NodeMetadata } from "./nodeMetadata.ts"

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
const followFrames = (
  mailbox: Mailbox,
  breaks: Engine["breaks"] | undefined,
  catchUp: () => void,
  onFrame: NonNullable<OwnListener["onFrame"]>
): void => {
  const pass = ({ from, message }: Message<Uint8Array>): true => {
    onFrame(from, message)
    return true
  }
  let isReading = false
  const read = (mayWait: boolean): void => {
    if (isReading) return
    isReading = true
    try {
      catchUp()
      do {
        if (mayWait && breaks?.isDue() === true) return breaks.after(readWithBreaks)
      } while (mailbox.next(pass) === true)
    } finally {
      isReading = false
    }
  }
  const readWithBreaks = (): void => read(true)
  mailbox.listener = readWithBreaks
  if (breaks !== undefined) mailbox.finish = () => read(false)
  readWithBreaks()
}

/** Opens an extension. Returns `undefined` if its name is taken. */
export const extend = (
  engine: Engine,
  node: Omit<NodeInternals, "channels" | "extend">,
  metadata: NodeMetadata,
  { entries = [], givesWay = false, name, key = `gc.${name}`, takesBreaks = false, toleratesLoss = false }: Declaration
): OwnExtension | undefined => {
  const { breaks, hub, links, mailboxes } = engine
  const channel = ownPrefix + name
  const mailbox = mailboxes.open(channel)
  if (mailbox === undefined) return undefined
  if (!toleratesLoss) engine.shutdown.awaitSent(channel)
  metadata.declare(entries)
  const setEntry = metadata.setterFor(key, givesWay)
  const sender = senderOf(engine, channel)
  let isClosed = false
  const isOpen = (): boolean => !isClosed && !hub.ended
  const waits = new LinkWaits(engine, isOpen)
  /** What has to run before the extension closes, and what has to be undone then. */
  const lastSteps: Array<Effect.Effect<void>> = []
  const endings: Array<() => void> = []

  const release = (): void => {
    if (isClosed) return
    mailbox.finish?.()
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
      if (listener.onFrame !== undefined)
        followFrames(mailbox, takesBreaks ? breaks : undefined, catchUp, listener.onFrame)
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
        const refusal = isClosed ? undefined : setEntry(value)
        return refusal === undefined ? Effect.void : Effect.fail(refusal)
      }),
    onShutdown: (steps) => {
      const { leave, run } = joinWithSteps(engine.shutdown, steps, (step) => {
        const text = `stopped waiting for the ${step} step of the extension ${name}, because it did not end in time`
        engine.log.warn(`${step} ${name}`, text, {})
      })
      lastSteps.push(run)
      endings.push(leave)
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
    close: Effect.suspend(() =>
      lastSteps.length === 0
        ? Effect.sync(release)
        : Effect.ensuring(Effect.all(lastSteps, { concurrency: "unbounded", discard: true }), Effect.sync(release))
    )
  }
}
