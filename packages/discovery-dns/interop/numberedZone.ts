/** Serves DNS at `fe80::53%lan0`, queries that server by the number of its interface, and prints the outcome. */
import * as Resolver from "@gc/discovery-dns/unstable/Resolver"
import { a, answer, dnsServer } from "@gc/harness/dnsServer"
import * as Effect from "effect/Effect"

/** The flag that makes a resolver repeat its query over TCP. */
const truncated = 0x200

await Effect.gen(function* () {
  const { address, queries } = yield* dnsServer(
    (query) =>
      query.transport === "udp" ? answer(query, [], { flags: truncated }) : answer(query, [a("web.test", "10.0.0.1")]),
    "fe80::53%lan0"
  )
  const resolver = yield* Resolver.make({ servers: [address.replace("lan0", "53")] })
  const { records, server } = yield* resolver.resolve("web.test.", "A")
  process.stdout.write(
    JSON.stringify({ records, server, transports: [...new Set(queries.map(({ transport }) => transport))] })
  )
}).pipe(Effect.scoped, Effect.runPromise)
