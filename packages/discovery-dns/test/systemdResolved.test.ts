import { assert, beforeEach, describe, it } from "@effect/vitest"
import * as Resolver from "@gc/discovery-dns/unstable/Resolver"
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

  it.live("counts as not existing if systemd-resolved finds it in none of the search domains", () =>
    Effect.map(lookUp("127.0.0.53", ["corp.example"]), (outcome) => assert.strictEqual(outcome, "NoName"))
  )

  it.live("fails with the remedy if systemd-resolved has no search domain to try", () =>
    Effect.map(lookUp("127.0.0.53", []), (message) => assert.include(message, "use the full name"))
  )

  it.live("fails the lookup if the server is not systemd-resolved, because the name may have records", () =>
    Effect.map(lookUp("127.0.0.1", ["corp.example"]), (message) => assert.include(message, "REFUSED from 127.0.0.1"))
  )
})
