/** All nodes publish numbers to a few topics, and subscribe and unsubscribe at random. */
import * as Topics from "@gc/core/Topics"
import * as Effect from "effect/Effect"
import * as Random from "effect/Random"
import * as Stream from "effect/Stream"
import { type Id, slotOfNode } from "../history.ts"
import { repeat } from "./member.ts"
import { by, delivered, write, writeDelivered } from "./self.ts"

const names = ["red", "green", "blue"]

/** The time between two rounds of messages, in milliseconds. */
const publishInterval = 3_000

/** The longest time for which a node keeps its changing subscription, in milliseconds. */
const maxStay = 12_000

let subscriptions = 0

/** Subscribes to a random topic, and records what arrives until the scope closes. */
const follow = Effect.fnUntraced(function* (topics: Topics.Topics<Uint8Array>) {
  const topic = names[yield* Random.nextIntBetween(0, names.length - 1)] as string
  const subscription = ++subscriptions
  write({ is: "subscribing", by, subscription, topic })
  const events = yield* topics.subscribe(topic)
  write({ is: "subscribed", by, subscription })
  const record = (event: Topics.Event<Uint8Array>): void => {
    if (event._tag === "Message") {
      delivered.push([subscription, ...(JSON.parse(Buffer.from(event.message).toString()) as [Id, string, number])])
      return
    }
    // A gap is recorded immediately, because it excuses the loss of everything that stands before it in the history.
    writeDelivered()
    write({ is: "gap", by, subscription, slot: slotOfNode(event.from) })
  }
  yield* Effect.addFinalizer(() =>
    Effect.sync(() => {
      writeDelivered()
      write({ is: "unsubscribed", by, subscription })
    })
  )
  yield* Effect.forkScoped(Stream.runForEachArray(events, (chunk) => Effect.sync(() => chunk.forEach(record))))
})

export const useTopics = Effect.gen(function* () {
  const topics = yield* Topics.bytes("numbers")
  // One subscription lasts as long as the process, so that it has to account for every message.
  yield* Effect.forkScoped(Effect.scoped(Effect.andThen(follow(topics), Effect.never)))
  const stay = Effect.flatMap(Random.nextIntBetween(0, maxStay), (millis) => Effect.sleep(millis))
  yield* repeat(0, () => Effect.scoped(Effect.andThen(follow(topics), stay)))
  const publish = Effect.fnUntraced(function* (round: number) {
    write({ is: "posted", by, n: 2 * round })
    for (const n of [2 * round - 1, 2 * round]) {
      for (const topic of names) yield* topics.publish(topic, Buffer.from(JSON.stringify([by, topic, n])))
    }
  }, Effect.uninterruptible)
  yield* repeat(publishInterval, publish)
})
