/** Broadcasts on many channels. One in ten is typed, the others carry bytes. */
import * as Channel from "@gc/core/Channel"
import * as Cluster from "@gc/core/Cluster"
import * as Effect from "effect/Effect"
import * as Schema from "effect/Schema"
import * as Stream from "effect/Stream"
import { report } from "./reporter.ts"

const typedInterval = 10

const Word = Schema.Struct({ word: Schema.String })

let opened = 0

type OnWord = (from: string, word: string) => Effect.Effect<void>

/** Opens a channel, and returns a function that broadcasts a word on it. */
const openChannel = Effect.fnUntraced(function* (cluster: Cluster.Service, onWord: OnWord) {
  const number = opened++
  const name = `channel ${number}`
  if (number % typedInterval === 0) {
    const channel = yield* Effect.provideService(Channel.make(name, Word), Cluster.Cluster, cluster)
    yield* Effect.forkScoped(Stream.runForEach(channel.messages, ({ from, message }) => onWord(from, message.word)))
    return (word: string) => channel.broadcast({ word })
  }
  const { broadcast, receive } = yield* Effect.provideService(Channel.bytes(name), Cluster.Cluster, cluster)
  yield* Effect.flatMap(receive, (messages) =>
    Effect.forEach(messages, ({ from, message }) => onWord(from, Buffer.from(message).toString()), { discard: true })
  ).pipe(Effect.forever, Effect.forkScoped)
  return (word: string) => broadcast(Buffer.from(word))
})

/**
 * Opens more channels, and returns a function that broadcasts a word on each of them. Reports the sender of a word that has arrived once
 * on each.
 */
export const openChannels = Effect.fnUntraced(function* (cluster: Cluster.Service, count: number) {
  const heard = new Map<string, number>()
  const onWord: OnWord = Effect.fnUntraced(function* (from, word) {
    const times = (heard.get(`${word} of ${from}`) ?? 0) + 1
    heard.set(`${word} of ${from}`, times)
    if (times === count) yield* report({ event: "heard", peer: from, word })
    if (times > count) yield* report({ event: "failed", message: `"${word}" of ${from} arrived twice on a channel` })
  })
  const broadcasts = yield* Effect.forEach(Array.from({ length: count }), () => openChannel(cluster, onWord))
  return (word: string) => Effect.forEach(broadcasts, (broadcast) => broadcast(word), { discard: true })
})
