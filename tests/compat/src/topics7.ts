/** Sparse sets of topics, with `@gc/node` and with Effect. */
import { Topics } from "@gc/core"
import type { Cluster } from "@gc/node"
import { Context, Effect, Layer, Schema, Stream } from "effect"
import { check } from "./check.ts"
import { node, on, until } from "./pair3.ts"
import { codeOf, count, onPair } from "./tools4.ts"

const messages = (cluster: Cluster, outcome: string): number =>
  cluster.metrics("json").flatMap((each) => (each.name === "gc_topic_messages_total" && each.type === "counter" && each.labels["name"] === "inboxes" && each.labels["outcome"] === outcome ? each.value : [])).reduce((sum, value) => sum + value, 0)

const onlyWanted = async (a: Cluster, b: Cluster) => {
  // Only the subscriber needs the option.
  const [inboxes, outbox] = [a.topics("inboxes", { schema: count, sparse: true }), b.topics("inboxes")]
  const heard: Array<number> = []
  ;(await inboxes.subscribe("mine")).on("message", ({ message }) => heard.push(message))
  await until(() => (outbox.publish("mine", 0), heard.length > 0), "a message of a sparse set")

  // A publisher only learns what a node wants after it has sent that node something else.
  await until(() => (outbox.publish("other", 0), messages(a, "unwanted") > 0), "the metric of unwanted messages")
  let round = 0
  await until(async () => {
    const [before, own] = [messages(a, "unwanted"), ++round]
    for (let other = 0; other < 200; other++) outbox.publish(`other-${own}-${other}`, 0)
    outbox.publish("mine", own)
    await until(() => heard.includes(own), "a wanted message among unwanted ones")
    // The counters of the metrics can lag by a second.
    await Effect.runPromise(Effect.sleep("1500 millis"))
    return messages(a, "unwanted") - before < 20
  }, "a publisher stops sending the topics that a sparse set doesn't want")

  const later: Array<number> = []
  ;(await inboxes.subscribe("other")).on("message", ({ message }) => later.push(message))
  await until(() => (outbox.publish("other", 5), later.includes(5)), "a message of a topic that used to be unwanted")
}

const opening = async (a: Cluster, b: Cluster) => {
  const sizes: Array<number> = []
  ;(await a.topics("pictures", { bytes: true, sparse: true }).subscribe("mine")).on("message", ({ message }) => sizes.push(message.byteLength))
  await until(() => (b.topics("pictures", { bytes: true, sparse: false }).publish("mine", new Uint8Array(3)), sizes.includes(3)), "bytes in a sparse set")
  check((await codeOf(() => a.topics("pictures", { bytes: true }))) === "ChannelUnavailable", "a sparse set can't be opened again without the option")
  check((await codeOf(() => b.topics("pictures", { bytes: true }))) === undefined, "a set isn't sparse by default")
  check((await codeOf(() => a.topics("wrong", { sparse: 1 as never }))) === "OptionInvalid", "sparse has to be a boolean")
}

class Inboxes extends Topics.Service<Inboxes>()("app/Inboxes", { name: "inboxes", schema: Schema.String, sparse: true }) {}

const withEffect = Effect.gen(function* () {
  const a = yield* node("topics7-effect", "a")
  const b = yield* node("topics7-effect", "b", [a])
  yield* Effect.all([a.awaitMembers(2), b.awaitMembers(2)])
  const options: Topics.Options = { sparse: true }
  const inboxes = Context.get(yield* on(a)(Layer.build(Inboxes.layer)), Inboxes)
  const outbox = yield* on(b)(Topics.make("inboxes", Schema.String, options))
  const heard: Array<string> = []
  yield* Effect.forkScoped(Stream.runForEach(yield* inboxes.subscribe("mine"), (event) => Effect.sync(() => event._tag === "Message" && heard.push(event.message))))
  yield* Effect.promise(() => until(async () => (await Effect.runPromise(outbox.publish("mine", "hello")), heard.includes("hello")), "a message through a sparse service"))
  check((yield* Effect.flip(on(a)(Topics.make("inboxes", Schema.String))))._tag === "ChannelError", "a service passes sparse on")

  yield* on(a)(Topics.bytes("pictures", options))
  check((yield* Effect.flip(on(a)(Topics.bytes("pictures"))))._tag === "ChannelError", "Topics.bytes passes sparse on")
  const sets = yield* on(a)(Effect.forEach(["sounds", "films"], Topics.bytes))
  check(sets.map(({ name }) => name).join() === "sounds,films", "Topics.bytes ignores the index of Effect.forEach")
})

export const topics7 = Effect.andThen(onPair("topics7", onlyWanted, opening), withEffect)
