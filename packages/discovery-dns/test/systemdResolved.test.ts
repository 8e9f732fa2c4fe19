import { assert, beforeEach, describe, it } from "@effect/vitest"
import { Resolver } from "@gc/discovery-dns"
import { answer, dnsServer } from "@gc/harness/dnsServer"
import * as Effect from "effect/Effect"

/** Looks up `db` at a server that refuses names without a dot, and knows no other. */
const lookUp = Effect.fnUntraced(function* (host: string, search: ReadonlyArray<string>) {
  const server = yield* dnsServer((query) => answer(query, [], { rcode: query.name.includes(".") ? 3 : 5 }), host)
  const resolver = yield* Resolver.make({ servers: [server.address], search })
  return yield* Effect.match(resolver.resolve("db", "A"), {
    onFailure: ({ message }) => message,
    onSuccess: ({ outcome }) => outcome
  })
})

describe("a refused name without a dot", () => {
  beforeEach(({ skip }) => skip(process.platform !== "linux", "only Linux has further loopback addresses"))

  it.live("does not exist if systemd-resolved finds it in no search domain", () =>
    Effect.map(lookUp("127.0.0.53", ["corp.example"]), (outcome) => assert.strictEqual(outcome, "NoName"))
  )

  it.live("fails with the remedy if systemd-resolved has no search domain to try", () =>
    Effect.map(lookUp("127.0.0.53", []), (message) => assert.include(message, "use the full name"))
  )

  it.live("fails with any other server, which may have records of it", () =>
    Effect.map(lookUp("127.0.0.1", ["corp.example"]), (message) => assert.include(message, "REFUSED from 127.0.0.1"))
  )
})
