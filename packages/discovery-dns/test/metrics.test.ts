import { assert, describe, it } from "@effect/vitest"
import * as Resolver from "@gc/discovery-dns/unstable/Resolver"
import { a, answer, message, dnsServer, silent } from "@gc/harness/dnsServer"
import { TRUNCATED_RESPONSE } from "dns-packet"
import * as Effect from "effect/Effect"
import * as Metric from "effect/Metric"

describe("the metrics", () => {
  it.live("count queries by outcome, ignored datagrams, and truncated responses", () =>
    Effect.gen(function* () {
      const server = yield* dnsServer((query) => {
        if (query.transport === "tcp") return answer(query, [a("web.shop", "10.0.0.1")])
        const genuine = message(query, { flags: TRUNCATED_RESPONSE })
        return [{ bytes: Buffer.concat([Buffer.from([genuine[0]! ^ 1]), genuine.subarray(1)]) }, { bytes: genuine }]
      })
      const resolver = yield* Resolver.make({ servers: [server.address] })
      yield* resolver.resolve("web.shop", "A")
      yield* server.stop
      yield* Effect.flip(resolver.resolve("web.shop", "A"))
      const silence = yield* dnsServer(silent)
      const waiting = yield* Resolver.make({ servers: [silence.address], attempts: 1, lookupTimeout: "100 millis" })
      yield* Effect.flip(waiting.resolve("web.shop", "A"))
      const counted = (yield* Metric.snapshot).map(({ attributes, id, state }) => {
        const { server: at, ...rest } = attributes ?? {}
        assert.include([server.address, silence.address], at)
        return [id, ...Object.values(rest), "count" in state ? Number(state.count) : undefined].join(" ")
      })
      assert.includeMembers(counted, ["gc_dns_requests_total tcp SERVFAIL 0", "gc_dns_truncated_responses_total 0"])
      assert.sameMembers(
        counted.filter((line) => !line.endsWith(" 0")),
        [
          "gc_dns_ignored_datagrams_total id 1",
          "gc_dns_requests_total udp NOERROR 1",
          "gc_dns_requests_total tcp NOERROR 1",
          "gc_dns_requests_total udp failed 1",
          "gc_dns_requests_total udp unanswered 1",
          "gc_dns_truncated_responses_total 1"
        ]
      )
    }).pipe(Effect.provideService(Metric.MetricRegistry, new Map()))
  )
})
