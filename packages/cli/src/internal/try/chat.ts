/**
 * The chat of `gcluster try`: prints the members, and sends each typed line to all of them.
 */
import { type ByteChannel, bytes, type Message } from "@gc/core/Channel"
import { Cluster, type Service } from "@gc/core/Cluster"
import type { ClusterEvent } from "@gc/core/ClusterEvent"
import type { Member } from "@gc/core/Member"
import * as NodeName from "@gc/core/NodeName"
import { Reason } from "@gc/core/unstable/Errors"
import * as Effect from "effect/Effect"
import * as Option from "effect/Option"
import * as Schema from "effect/Schema"
import * as Stream from "effect/Stream"
import { recordOf } from "../events.ts"
import { note, paint, print, printable, printJson } from "../output.ts"
import { execute } from "./commands.ts"
import { stdinLines } from "./lines.ts"

/**
 * A line of the chat, in the format of a typed channel. gcluster sends it on a byte channel, so that it needn't load
 * the code for typed channels.
 */
const Line = Schema.fromJsonString(Schema.Struct({ text: Schema.String }))

const describeEvent = (event: ClusterEvent): string | undefined => {
  const name = paint.bold(event.member.name)
  switch (event._tag) {
    case "Up":
      return event.member.self ? undefined : `${paint.green("+")} ${name} is here`
    case "Left":
      return event.member.self ? undefined : `${paint.blue("-")} ${name} has left`
    case "Down":
      return `${paint.red("-")} ${name} is down: ${Reason.explain(event.reason).detail}`
    case "Suspected":
      return `${paint.yellow("?")} ${name} is not responding`
    case "Recovered":
      return `${paint.green("+")} ${name} is back`
    case "NameConflict":
      return (
        `${paint.red("!")} two nodes are called ${name}; stop one of them, then run "gcluster try NAME" to give ` +
        "it another name"
      )
    default:
      return undefined
  }
}

const watch = (cluster: Service, json: boolean) =>
  Stream.runForEach(cluster.events, (event) => {
    if (json) return printJson(recordOf(event))
    const line = describeEvent(event)
    return line === undefined ? Effect.void : print(line)
  })

const others = (cluster: Service): Effect.Effect<ReadonlyArray<Member>> =>
  Effect.map(cluster.members, (members) => members.filter(({ self }) => !self))

const onMessage = Effect.fnUntraced(function* (
  cluster: Service,
  { from, message }: Message<Uint8Array>,
  json: boolean
) {
  const line = Schema.decodeOption(Line)(Buffer.from(message).toString())
  if (Option.isNone(line)) return
  const { text } = line.value
  if (!json) return yield* print(`${paint.cyan(`${NodeName.basename(from)}>`)} ${printable(text)}`)
  const members = yield* cluster.members
  const instance = members.find(({ name }) => name === from)?.instance ?? ""
  yield* printJson({ event: "message", node: from, instance, at: new Date().toISOString(), text })
})

const listen = (cluster: Service, chat: ByteChannel, json: boolean) =>
  Effect.forever(
    Effect.flatMap(
      chat.receive,
      Effect.forEach((message) => onMessage(cluster, message, json))
    )
  )

/** Sends a line. In a terminal, commands are executed, and a message without a receiver is reported. Lines from a pipe wait for another node. */
const send = Effect.fnUntraced(function* (cluster: Service, chat: ByteChannel, line: string, json: boolean) {
  const text = process.stdin.isTTY ? yield* execute(cluster, line, json) : line
  if (text === undefined) return
  if (process.stdin.isTTY && (yield* others(cluster)).length === 0) {
    return yield* note("(not sent, because no other node is here)")
  }
  yield* Effect.ignore(cluster.awaitMembers(2, { timeout: "Infinity" }))
  yield* chat.broadcast(Buffer.from(Schema.encodeSync(Line)({ text })))
})

/** Runs the chat until stdin ends. */
export const converse = (cluster: Service, json: boolean) =>
  Effect.gen(function* () {
    const chat = yield* Effect.provideService(bytes("gcluster-try"), Cluster, cluster)
    yield* Effect.raceFirst(
      Stream.runForEach(stdinLines, (line) => send(cluster, chat, line, json)),
      Effect.all([watch(cluster, json), listen(cluster, chat, json)], { concurrency: "unbounded", discard: true })
    )
  }).pipe(Effect.scoped, Effect.provideService(Cluster, cluster))
