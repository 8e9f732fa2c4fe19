/**
 * A counter that adds up what all nodes have counted.
 *
 * Each node counts on its own, and once a second sends its count to the members that don't have it yet. A frame contains the whole
 * count instead of the latest increase. The next frame therefore repairs any loss, and nothing has to be queued for a slow member.
 */
import * as Extension from "@gc/core/Extension"
import * as Effect from "effect/Effect"

/** One node's view of a counter. */
export interface Counter {
  /** Adds one to the count of your node. */
  readonly increment: () => void
  /** Returns the sum of the counts of your node, the other members, and the members that your node has seen leave. */
  readonly total: () => number
}

/** The version of the frames that this node can read. In version 1, a frame is a count as a 64-bit float. */
const format = "1"

const encode = (count: number): Uint8Array => {
  const frame = new Uint8Array(8)
  new DataView(frame.buffer).setFloat64(0, count)
  return frame
}

const decode = (frame: Uint8Array): number | undefined => {
  if (frame.length !== 8) return undefined
  const count = new DataView(frame.buffer, frame.byteOffset).getFloat64(0)
  return Number.isSafeInteger(count) && count >= 0 ? count : undefined
}

/** Opens the counter with this name until the scope closes. It fails if the name is invalid, or already open on your node. */
export const make = Effect.fnUntraced(function* (name: string) {
  const extension = yield* Extension.make(`example.counter.${name}`)
  let ownCount = 0
  /** The latest count of each other member. */
  const counts = new Map<string, number>()
  /** The sum of the last counts of the members that have left. */
  let departedCount = 0
  /** The other members that can read this node's frames, each with the count that it was last sent. */
  const readers = new Map<string, number | undefined>()

  yield* extension.announce(format)
  extension.listen({
    onMember: ({ _tag, member }, announced) => {
      if (member.self) return
      if (announced === format) readers.getOrInsert(member.name, undefined)
      else readers.delete(member.name)

      // A member's last frame can arrive after it has withdrawn its value, so its count is kept until the member itself is gone.
      if (_tag === "Left") departedCount += counts.get(member.name) ?? 0
      // A member that is down may come back with its count, which would then be included twice.
      if (_tag === "Left" || _tag === "Down") counts.delete(member.name)
    },
    onFrame: (from, frame) => {
      const count = decode(frame)
      if (count !== undefined) counts.set(from, count)
      else extension.log("Warn", "invalid", "ignored a frame, because it doesn't contain a count", { peer: from })
    },
    onLinkBreak: (node) => {
      if (readers.has(node)) readers.set(node, undefined)
    }
  })

  // A member whose link has no room is tried again in the next round.
  const share = Effect.sync(() => {
    const frame = encode(ownCount)
    for (const [node, sent] of readers) {
      if (sent !== ownCount && extension.trySend(node, frame)) readers.set(node, ownCount)
    }
  })
  extension.fork(Effect.forever(Effect.delay(share, "1 second")))

  // There is no next round, so this waits for room. It is normal for a send to fail if that member is stopping too.
  const sendLastCount = (node: string): Effect.Effect<void> =>
    Effect.ignore(extension.send(node, encode(ownCount)), { log: "Debug" })
  extension.onShutdown({
    goodbye: Effect.suspend(() =>
      Effect.forEach([...readers.keys()], sendLastCount, { concurrency: "unbounded", discard: true })
    )
  })

  // `gcluster stats` adds up the figures of all nodes, so each one only reports its own count.
  extension.report(() => ({ count: ownCount }))

  const counter: Counter = {
    increment: () => void ownCount++,
    total: () => counts.values().reduce((sum, count) => sum + count, ownCount + departedCount)
  }
  return counter
})
