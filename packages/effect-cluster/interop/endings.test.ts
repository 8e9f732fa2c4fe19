/** What the generated situations check on SQLite in virtual time, with real processes and PostgreSQL. */
import { assert, describe, it } from "@effect/vitest"
import { postgres } from "@gc/harness/postgres"
import { until } from "@gc/harness/until"
import * as Effect from "effect/Effect"
import { makeThree } from "../test/support/crashes.ts"

describe("with PostgreSQL and three processes,", () => {
  it.live("the calls that are queued at an entity are answered after its process has stopped", () =>
    Effect.gen(function* () {
      const { names, terminate, writersOf, written } = yield* makeThree((yield* postgres()).url, "queue")
      const owner = (yield* written("serves", 2)).at(-1) ?? ""
      terminate(owner)
      const answers = () => writersOf("was served").filter((name) => name !== owner)
      yield* until("all answers", () => answers().length === 8 * (names.length - 1), answers)
      assert.notStrictEqual(writersOf("serves").at(-1), owner)
    })
  )

  it.live("a message with a key succeeds when it is tried again after a timeout", () =>
    Effect.gen(function* () {
      const { written } = yield* makeThree((yield* postgres()).url, "retry")
      yield* written("gives up")
      yield* written("received: 7", 3)
    })
  )

  it.live("a persisted message is answered although the database was down when its handler finished", () =>
    Effect.gen(function* () {
      const server = yield* postgres()
      const { written } = yield* makeThree(server.url, "outage")
      yield* written("books 7")
      yield* server.kill
      yield* written("booked 7")
      yield* server.start
      yield* written("received: 7", 3)
    })
  )

  it.live("a persisted message is handled although its caller gets SIGTERM", () =>
    Effect.gen(function* () {
      const { names, terminate, writersOf, written } = yield* makeThree((yield* postgres()).url, "post")
      const remoteSender = () => names.find((name) => writersOf(`posts for ${name}`).some((owner) => owner !== name))
      yield* written("is ready", 3)
      yield* until(() => remoteSender() !== undefined)
      const sender = remoteSender() ?? ""
      terminate(sender)
      yield* written(`posted for ${sender}`)
    })
  )

  it.live("entities that can't start hold up no others, also after a move, and get their messages once they can", () =>
    Effect.gen(function* () {
      const { kill, tell, writersOf, written } = yield* makeThree((yield* postgres()).url, "setups")
      yield* written("has posted", 3)
      const credited = (...ids: ReadonlyArray<string>) =>
        until(`credits for ${ids.join()}`, () => ids.every((id) => writersOf(`credited ${id}`).length >= 3))
      yield* credited("slow", "calling")
      yield* kill(writersOf("loads hanging").at(-1) ?? "")
      tell("asks for a credit")
      yield* until("the healthy entity answers", () => writersOf("got a credit").length === 2)
      tell("repairs")
      yield* credited("failing", "hanging", "throwing")
    })
  )

  it.live("a call to an idle entity that is saving sees the saved state", () =>
    Effect.gen(function* () {
      const { writersOf } = yield* makeThree((yield* postgres()).url, "idle")
      const counts = () => [1, 6].filter((count) => writersOf(`has ${count} items`).length > 0)
      yield* until("the sixth call ends", () => counts().length > 0, { timeout: "100 seconds" })
      assert.deepStrictEqual(counts(), [6])
    })
  )

  it.live("a node that takes over a backlog handles the messages of other entities first", () =>
    Effect.gen(function* () {
      const { kill, tell, writersOf, written } = yield* makeThree((yield* postgres()).url, "backlog")
      yield* written("has posted", 3)
      yield* kill((yield* written("sends")).at(-1) ?? "")
      tell("asks for a credit")
      // With a poll between its batches, reading the backlog would take six minutes.
      yield* until("the healthy entity answers", () => writersOf("got a credit").length === 2)
      assert.isBelow(writersOf("sends").length, 200)
    })
  )
})
