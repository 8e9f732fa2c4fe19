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
      yield* until(() => remoteSender() !== undefined)
      const sender = remoteSender() ?? ""
      terminate(sender)
      yield* written(`posted for ${sender}`)
    })
  )
})
