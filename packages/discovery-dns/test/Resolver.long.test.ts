import { assert, describe, it } from "@effect/vitest"
import * as Resolver from "@gc/discovery-dns/unstable/Resolver"
import { a, aaaa, answer, cname, failing, message, dnsServer, silent, srv, zone } from "@gc/harness/dnsServer"
import { until } from "@gc/harness/until"
import { zeroPatterns } from "@gc/harness/zeroPatterns"
import { TRUNCATED_RESPONSE } from "dns-packet"
import * as Effect from "effect/Effect"
import * as Fiber from "effect/Fiber"

const many = (count: number) =>
  Array.from({ length: count }, (_, index) => a("web.shop", `10.0.${index >> 8}.${index & 255}`))

const using = (servers: ReadonlyArray<string>, options: Resolver.Options = {}) =>
  Resolver.make({ servers, patience: "150 millis", ...options })

const reasonOf = <A>(effect: Effect.Effect<A, Resolver.ResolveError>) =>
  Effect.map(Effect.flip(effect), ({ reason }) => reason)

/** A server whose UDP responses are truncated to a part of the records. */
const truncatingServer = (records: ReturnType<typeof many>, overTcp: Parameters<typeof dnsServer>[0]) =>
  dnsServer((query) =>
    query.transport === "tcp" ? overTcp(query) : answer(query, records.slice(0, 29), { flags: TRUNCATED_RESPONSE })
  )

describe("an answer", () => {
  it.live("has the records, their TTL, and the additional addresses", () =>
    Effect.gen(function* () {
      const server = yield* dnsServer((query) =>
        answer(query, [srv("_gc._tcp.web.shop", "Pod-1.web.shop", 4371, 7)], {
          additionals: [a("pod-1.web.shop", "10.0.0.1")]
        })
      )
      const resolver = yield* using([server.address])
      assert.deepStrictEqual(yield* resolver.resolve("_gc._tcp.web.shop", "SRV"), {
        type: "SRV",
        outcome: "Found",
        asked: "_gc._tcp.web.shop",
        name: "_gc._tcp.web.shop",
        records: [{ target: "pod-1.web.shop", port: 4371, priority: 0, weight: 0 }],
        additional: [{ name: "pod-1.web.shop", type: "A", address: "10.0.0.1", ttl: 30 }],
        ttl: 7,
        server: server.address
      })
    })
  )

  it.live("is also given for a name that does not exist, and for one without such records", () =>
    Effect.gen(function* () {
      const server = yield* dnsServer(zone([a("web.shop", "10.0.0.1")]))
      const resolver = yield* using([server.address])
      assert.deepInclude(yield* resolver.resolve("none.shop", "A"), { outcome: "NoName", records: [] })
      assert.deepInclude(yield* resolver.resolve("web.shop", "AAAA"), { outcome: "NoData", records: [] })
    })
  )

  it.live("is requested from a random port and with a random id", () =>
    Effect.gen(function* () {
      const server = yield* dnsServer(zone([a("web.shop", "10.0.0.1")]))
      const resolver = yield* using([server.address])
      for (let round = 0; round < 20; round++) yield* resolver.resolve("web.shop", "A")
      assert.isAbove(new Set(server.ports).size, 10)
      assert.isAbove(new Set(server.queries.map(({ packet }) => packet.id)).size, 15)
    })
  )

  it.live("can come from a server with an IPv6 address", () =>
    Effect.gen(function* () {
      const server = yield* dnsServer(zone([aaaa("web.shop", "fd00::1")]), "::1")
      const resolver = yield* using([server.address])
      assert.deepStrictEqual((yield* resolver.resolve("web.shop", "AAAA")).records, ["fd00::1"])
    })
  )
})

describe("an IPv6 address", () => {
  it.live("is spelled as in RFC 5952 for every pattern of zero groups, as an answer and as an additional record", () =>
    Effect.gen(function* () {
      const records = [
        srv("_gc._tcp.web.shop", "web.shop", 4370),
        ...zeroPatterns.map(({ full }) => aaaa("web.shop", full))
      ]
      const server = yield* dnsServer(zone(records, { addsTargets: true }))
      const resolver = yield* using([server.address])
      const expected = zeroPatterns.map(({ canonical }) => canonical)
      assert.deepStrictEqual((yield* resolver.resolve("web.shop", "AAAA")).records, expected)
      const { additional } = yield* resolver.resolve("_gc._tcp.web.shop", "SRV")
      assert.deepStrictEqual(
        additional.map(({ address }) => address),
        expected
      )
    })
  )
})

describe("a datagram that does not answer the question", () => {
  const genuine = a("web.shop", "10.0.0.1")
  it.live.each([
    ["garbage", (bytes: Buffer) => Buffer.alloc(bytes.length, 0xff)],
    ["a response with another id", (bytes: Buffer) => Buffer.concat([Buffer.from([bytes[0]! ^ 1]), bytes.subarray(1)])],
    [
      "the response to another question",
      (bytes: Buffer) => Buffer.from(bytes.toString("latin1").replace("shop", "slop"), "latin1")
    ],
    ["half a response", (bytes: Buffer) => bytes.subarray(0, 20)]
  ] as const)("is ignored while the resolver keeps waiting: %s", ([, spoil]) =>
    Effect.gen(function* () {
      const forged = a("web.shop", "10.6.6.6")
      const server = yield* dnsServer((query) => [
        { bytes: spoil(message(query, { answers: [forged] })) },
        { bytes: message(query, { answers: [genuine] }), afterMillis: 50 }
      ])
      const resolver = yield* using([server.address])
      assert.deepStrictEqual((yield* resolver.resolve("web.shop", "A")).records, ["10.0.0.1"])

      server.handle = (query) => [{ bytes: spoil(message(query, { answers: [forged] })) }]
      const reason = yield* reasonOf(resolver.resolve("web.shop", "A", { timeout: "1 second" }))
      assert.deepInclude(reason, { _tag: "NoAnswer", servers: [server.address] })
      assert.include(reason.message, "datagrams that did not match the query")
    })
  )

  it.live("is ignored if it comes from another port", () =>
    Effect.gen(function* () {
      const server = yield* dnsServer((query) => [
        { bytes: message(query, { answers: [a("web.shop", "10.6.6.6")] }), astray: true },
        { bytes: message(query, { answers: [genuine] }), afterMillis: 50 }
      ])
      const resolver = yield* using([server.address])
      assert.deepStrictEqual((yield* resolver.resolve("web.shop", "A")).records, ["10.0.0.1"])
    })
  )
})

describe("a response that does not fit in a datagram", () => {
  const records = many(300)

  it.live("is received over TCP, in any number of pieces", () =>
    Effect.gen(function* () {
      const server = yield* truncatingServer(records, (query) => [
        { bytes: message(query, { answers: records }), pieces: 700 }
      ])
      const resolver = yield* using([server.address])
      assert.lengthOf((yield* resolver.resolve("web.shop", "A")).records, 300)
      server.handle = (query) =>
        query.transport === "udp"
          ? answer(query, [], { flags: TRUNCATED_RESPONSE })
          : [{ bytes: message(query, { answers: records.slice(0, 3) }), pieces: 1 }]
      assert.lengthOf((yield* resolver.resolve("web.shop", "A")).records, 3)
    })
  )

  it.live.each([
    ["ends too early", (bytes: Buffer) => ({ bytes, cutAt: 1000 }), "closed after 1000 bytes of the response"],
    ["ends within its length", (bytes: Buffer) => ({ bytes, cutAt: 1 }), "after 1 bytes"],
    [
      "has another id",
      (bytes: Buffer) => ({ bytes: Buffer.concat([Buffer.from([bytes[0]! ^ 1]), bytes.subarray(1)]) }),
      "the response over TCP is invalid (id)"
    ]
  ] as const)("fails if the response over TCP %s, and is never used in part", ([, spoil, says]) =>
    Effect.gen(function* () {
      const server = yield* truncatingServer(records, (query) => [spoil(message(query, { answers: records }))])
      const resolver = yield* using([server.address])
      const reason = yield* reasonOf(resolver.resolve("web.shop", "A"))
      assert.deepInclude(reason, { _tag: "AnswerTruncated", server: server.address })
      assert.include(reason.message, says)
    })
  )

  it.live("fails if the server is silent over TCP, and the error says so", () =>
    Effect.gen(function* () {
      const server = yield* truncatingServer(records, silent)
      const resolver = yield* using([server.address])
      const reason = yield* reasonOf(resolver.resolve("web.shop", "A", { timeout: "2 seconds" }))
      assert.deepInclude(reason, { _tag: "NoAnswer", servers: [`${server.address} over TCP`] })
    })
  )

  it.live("fails if it is truncated over TCP, too", () =>
    Effect.gen(function* () {
      const server = yield* truncatingServer(records, (query) =>
        answer(query, records.slice(0, 9), { flags: TRUNCATED_RESPONSE })
      )
      const reason = yield* reasonOf((yield* using([server.address])).resolve("web.shop", "A"))
      assert.strictEqual(reason._tag, "AnswerTruncated")
    })
  )
})

describe("EDNS", () => {
  it.live.each([1, 2, 4, 5])("is omitted after a server rejects it with code %d", (rcode) =>
    Effect.gen(function* () {
      const server = yield* dnsServer((query) =>
        query.edns ? [{ bytes: message(query, { rcode, edns: false }) }] : zone([a("web.shop", "10.0.0.1")])(query)
      )
      const resolver = yield* using([server.address])
      assert.deepStrictEqual((yield* resolver.resolve("web.shop", "A")).records, ["10.0.0.1"])
      // On a busy machine a query may be repeated.
      assert.deepStrictEqual([...new Set(server.queries.map(({ edns }) => edns))], [true, false])
    })
  )

  it.live("is omitted for a server that ignores queries with it", () =>
    Effect.gen(function* () {
      const server = yield* dnsServer((query) => (query.edns ? [] : zone([a("web.shop", "10.0.0.1")])(query)))
      const resolver = yield* using([server.address])
      assert.deepStrictEqual((yield* resolver.resolve("web.shop", "A")).records, ["10.0.0.1"])
    })
  )
})

describe("aliases", () => {
  it.live("are followed within a response and over several, and the lowest TTL counts", () =>
    Effect.gen(function* () {
      const server = yield* dnsServer((query) =>
        query.name === "web.shop"
          ? answer(query, [cname("web.shop", "b.shop", 20), cname("B.shop", "c.shop")])
          : zone([cname("c.shop", "d.shop", 9), a("d.shop", "10.0.0.1")])(query)
      )
      const resolver = yield* using([server.address])
      const found = yield* resolver.resolve("web.shop", "A")
      assert.deepInclude(found, { records: ["10.0.0.1"], name: "d.shop", ttl: 9 })
      assert.deepStrictEqual(
        server.queries.map(({ name }) => name),
        ["web.shop", "c.shop", "d.shop"]
      )
    })
  )

  it.live("give the outcome NoName if their target does not exist", () =>
    Effect.gen(function* () {
      const server = yield* dnsServer((query) =>
        answer(query, query.name === "web.shop" ? [cname("web.shop", "b.shop")] : [], {
          rcode: query.name === "web.shop" ? 0 : 3
        })
      )
      const resolver = yield* using([server.address])
      assert.strictEqual((yield* resolver.resolve("web.shop", "A")).outcome, "NoName")
      server.handle = (query) => answer(query, [cname("web.shop", "b.shop")], { rcode: 3 })
      assert.strictEqual((yield* resolver.resolve("web.shop", "A")).outcome, "NoName")
    })
  )

  it.live("fail if they form a loop or are more than 16", () =>
    Effect.gen(function* () {
      const circle = [cname("web.shop", "b.shop"), cname("b.shop", "c.shop"), cname("c.shop", "web.shop")]
      const server = yield* dnsServer(zone(circle))
      const resolver = yield* using([server.address])
      assert.strictEqual((yield* reasonOf(resolver.resolve("web.shop", "A")))._tag, "AliasesEndless")
      assert.lengthOf(server.queries, 3)
      server.handle = (query) => answer(query, circle)
      assert.strictEqual((yield* reasonOf(resolver.resolve("web.shop", "A")))._tag, "AliasesEndless")

      const chain = (length: number) => [
        ...Array.from({ length }, (_, index) => cname(`n${index}.shop`, `n${index + 1}.shop`)),
        a(`n${length}.shop`, "10.0.0.1")
      ]
      server.handle = zone(chain(16))
      assert.lengthOf((yield* resolver.resolve("n0.shop", "A")).records, 1)
      server.handle = zone(chain(17))
      assert.strictEqual((yield* reasonOf(resolver.resolve("n0.shop", "A")))._tag, "AliasesEndless")
    })
  )
})

describe("an invalid name", () => {
  it.effect.each(["", "a b", "a..b", "x".repeat(64)])('fails without a query: "%s"', (name) =>
    Effect.gen(function* () {
      const resolver = yield* Resolver.make({ servers: ["127.0.0.1:1"] })
      assert.strictEqual((yield* reasonOf(resolver.resolve(name, "A")))._tag, "NameInvalid")
    })
  )
})

describe("an interrupted lookup", () => {
  it.live("ends at once, and closes its sockets", () =>
    Effect.gen(function* () {
      const server = yield* dnsServer(silent)
      const resolver = yield* using([server.address])
      const before = process.getActiveResourcesInfo().filter((each) => each === "UDPWRAP").length
      const asking = yield* Effect.forkChild(resolver.resolve("web.shop", "A"), { startImmediately: true })
      yield* until(() => server.queries.length >= 2)
      yield* Fiber.interrupt(asking)
      yield* Effect.promise(() => new Promise((resolve) => setImmediate(resolve)))
      assert.strictEqual(process.getActiveResourcesInfo().filter((each) => each === "UDPWRAP").length, before)
    })
  )
})

describe("a server that responds with an error", () => {
  it.live.each([
    [2, "SERVFAIL"],
    [5, "REFUSED"],
    [9, "RCODE 9"]
  ] as const)("fails the lookup for code %d, and the error has the name, the code and the server", ([rcode, text]) =>
    Effect.gen(function* () {
      const server = yield* dnsServer(failing(rcode))
      const error = yield* Effect.flip((yield* using([server.address])).resolve("_gc._tcp.web.shop", "SRV"))
      assert.deepInclude(error.reason, { _tag: "ServerFailure", server: server.address, rcode: text })
      assert.include(error.message, `cannot look up _gc._tcp.web.shop (SRV): ${text} from ${server.address}: `)
    })
  )

  it.live("also fails the lookup if it only refers to other servers", () =>
    Effect.gen(function* () {
      const ns = { type: "NS", name: "web.shop", data: "ns.web.shop", ttl: 30 } as const
      const server = yield* dnsServer((query) => answer(query, [], { authorities: [ns] }))
      const resolver = yield* using([server.address])
      assert.deepInclude(yield* reasonOf(resolver.resolve("web.shop", "A")), { rcode: "REFERRAL" })
      const soa = { mname: "ns.shop", rname: "a.shop" }
      server.handle = (query) =>
        answer(query, [], { authorities: [ns, { type: "SOA", name: "shop", data: soa, ttl: 30 }] })
      assert.strictEqual((yield* resolver.resolve("web.shop", "A")).outcome, "NoData")
    })
  )
})
