import { assert, describe, it } from "@effect/vitest"
import type * as Discovery from "@gc/core/Discovery"
import * as Dns from "@gc/discovery-dns"
import { a, aaaa, answer, failing, type Handler, dnsServer, ptr, silent, zone } from "@gc/harness/dnsServer"
import type { Answer } from "dns-packet"
import * as Effect from "effect/Effect"
import * as Stream from "effect/Stream"
import { context, firstLookup, findPeers, pods, serving } from "./lookups.ts"

describe("A and AAAA records", () => {
  it.live("become peers at port 4370, sorted and without duplicates", () =>
    Effect.gen(function* () {
      const { address } = yield* serving(pods)
      assert.deepStrictEqual(yield* findPeers({ domain: "web.shop", servers: [address] }), [
        "tcp://10.0.0.1:4370",
        "tcp://10.0.0.2:4370",
        "tcp://[fd00::1]:4370"
      ])
    })
  )

  it.live("give the same peers in whatever order the server returns them", () =>
    Effect.gen(function* () {
      const server = yield* serving(pods)
      const first = yield* firstLookup({ domain: "web.shop", servers: [server.address] })
      server.handle = zone(pods.toReversed())
      assert.deepStrictEqual(yield* firstLookup({ domain: "web.shop", servers: [server.address] }), first)
    })
  )

  it.live("use the type, port, protocol and basename of the options", () =>
    Effect.gen(function* () {
      const { address } = yield* serving(pods)
      const options = { domain: "web.shop", servers: [address], port: 80, protocol: "ws", basename: "web" }
      assert.deepStrictEqual(yield* findPeers({ ...options, type: "AAAA" }), ["web@[fd00::1] at ws://[fd00::1]:80"])
      assert.deepStrictEqual(yield* findPeers({ ...options, type: ["A"], basename: undefined }), [
        "ws://10.0.0.1:80",
        "ws://10.0.0.2:80"
      ])
    })
  )

  it.live("name a peer after the usual spelling of an IPv6 address with two runs of zeros", () =>
    Effect.gen(function* () {
      const { address } = yield* serving([aaaa("web.shop", "fd00:0:0:1:0:0:0:5")])
      assert.deepStrictEqual(yield* findPeers({ domain: "web.shop", servers: [address], basename: "web" }), [
        "web@[fd00:0:0:1::5] at tcp://[fd00:0:0:1::5]:4370"
      ])
    })
  )

  it.live("use the protocol of a node without TCP, unless the options name another one", () =>
    Effect.gen(function* () {
      const options = { domain: "web.shop", servers: [(yield* serving(pods)).address], type: "AAAA" } as const
      assert.deepStrictEqual(yield* findPeers(options, "wss"), ["wss://[fd00::1]:4370"])
      assert.deepStrictEqual(yield* findPeers({ ...options, protocol: "ws" }, "wss"), ["ws://[fd00::1]:4370"])
    })
  )

  it.live("are combined across several domains, and an IP address in place of a domain is used as it is", () =>
    Effect.gen(function* () {
      const { address } = yield* serving([a("a.shop", "10.0.0.1"), a("b.shop", "10.0.0.2")])
      const domain = ["a.shop", "b.shop", "none.shop", "10.0.0.9", "::1", "[fd00::9]"]
      assert.deepStrictEqual(yield* findPeers({ domain, servers: [address] }), [
        "tcp://10.0.0.1:4370",
        "tcp://10.0.0.2:4370",
        "tcp://10.0.0.9:4370",
        "tcp://[::1]:4370",
        "tcp://[fd00::9]:4370"
      ])
    })
  )

  it.live("get their host names from reverse DNS, or keep the address if it has none", () =>
    Effect.gen(function* () {
      const { address } = yield* serving([
        ...pods,
        ptr("1.0.0.10.in-addr.arpa", "z.shop"),
        ptr("1.0.0.10.in-addr.arpa", "Pod-1.web.shop")
      ])
      const options = {
        domain: "web.shop",
        servers: [address],
        type: "A",
        hostType: "hostname",
        basename: "web"
      } as const
      assert.deepStrictEqual(yield* findPeers(options), [
        "web@10.0.0.2 at tcp://10.0.0.2:4370",
        "web@pod-1.web.shop at tcp://pod-1.web.shop:4370"
      ])
    })
  )

  it.live("fail the lookup if an address cannot be dialed, and the error contains it", () =>
    Effect.gen(function* () {
      const { address } = yield* serving([a("web.shop", "0.0.0.0"), a("web.shop", "10.0.0.1")])
      const error = yield* Effect.flip(findPeers({ domain: "web.shop", servers: [address] }))
      assert.strictEqual((error as Discovery.DiscoveryError).reason._tag, "EntryInvalid")
      assert.include(error.message, '"tcp://0.0.0.0:4370" is not a valid peer')
    })
  )

  it.live("fail the lookup if there are more than 4,096, because using only some could split the cluster", () =>
    Effect.gen(function* () {
      const of = (part: string) =>
        Array.from({ length: 2049 }, (_, index) =>
          a(part, `10.${part === "a.shop" ? 1 : 2}.${index >> 8}.${index & 255}`)
        )
      const all = { "a.shop": of("a.shop"), "b.shop": of("b.shop") } as Record<string, ReadonlyArray<Answer>>
      const server = yield* dnsServer((query) =>
        answer(query, query.type === "A" && query.transport === "tcp" ? (all[query.name] ?? []) : [], {
          flags: query.type === "A" && query.transport === "udp" ? 0x200 : 0
        })
      )
      const options = { servers: [server.address], lookupTimeout: "5 seconds" } as const
      const error = yield* Effect.flip(findPeers({ ...options, domain: ["a.shop", "b.shop"] }))
      assert.include(error.message, "found 4098 peers, but the limit is 4096")
      assert.lengthOf(yield* findPeers({ ...options, domain: "a.shop" }), 2049)
    })
  )
})

describe("an empty set of peers", () => {
  it.live("is found for a name that does not exist, and for one without such records", () =>
    Effect.gen(function* () {
      const { address } = yield* serving([ptr("web.shop", "x.shop")])
      assert.deepStrictEqual(yield* findPeers({ domain: ["web.shop", "none.shop"], servers: [address] }), [])
    })
  )
})

describe("a lookup", () => {
  it.live.each([
    ["type", (query: Parameters<Handler>[0]) => query.type === "A", "cannot look up web.shop (A): SERVFAIL"],
    ["domain", (query: Parameters<Handler>[0]) => query.name === "b.shop", "cannot look up b.shop (A): SERVFAIL"]
  ] as const)("fails if one %s fails, and the error contains it", ([, fails, says]) =>
    Effect.gen(function* () {
      const server = yield* dnsServer((query) =>
        (fails(query) ? failing(2) : zone([...pods, a("b.shop", "10.0.0.9")]))(query)
      )
      const lookup = yield* firstLookup({ domain: ["web.shop", "b.shop"], servers: [server.address] })
      assert.strictEqual(lookup._tag, "Unknown")
      if (lookup._tag === "Unknown") {
        assert.include(lookup.error.message, says)
        assert.strictEqual(lookup.error.code, "servfail")
      }
      const reason = lookup._tag === "Unknown" ? lookup.error.reason : undefined
      assert.isTrue(reason?._tag === "LookFailed" && reason.cause !== undefined)
    })
  )

  it.live.each([
    ["fail", failing(2)],
    ["are refused", failing(5)],
    ["are dropped", silent]
  ] as const)("goes by the A records if the queries for AAAA records %s", ([, handler]) =>
    Effect.gen(function* () {
      const server = yield* dnsServer((query) => (query.type === "AAAA" ? handler : zone(pods))(query))
      const options = { servers: [server.address], lookupTimeout: "2 seconds", search: ["other", "shop"] } as const
      const expected = yield* findPeers({ ...options, domain: "web", type: "A" })
      assert.isNotEmpty(expected)
      assert.deepStrictEqual(yield* findPeers({ ...options, domain: "web" }), expected)
      assert.deepStrictEqual(yield* findPeers({ ...options, domain: "wbe.shop." }), [])
    })
  )

  it.live("describes the failures of several domains", () =>
    Effect.gen(function* () {
      const server = yield* dnsServer(failing(5))
      const domain = ["a.shop.", "b.shop.", "c.shop.", "d.shop.", "e.shop.", "f.shop."]
      const { code, message } = yield* Effect.flip(findPeers({ domain, type: "A", servers: [server.address] }))
      assert.strictEqual(code, "dns_refused")
      for (const each of domain.slice(0, 4)) assert.include(message, `cannot look up ${each.slice(0, -1)} (A): REFUSED`)
      assert.include(message, "; and 2 more")
    })
  )

  it.live("fails after lookupTimeout, and the error contains the silent server", () =>
    Effect.gen(function* () {
      const server = yield* dnsServer(silent)
      const { code, message } = yield* Effect.flip(
        findPeers({ domain: "web.shop", servers: [server.address], lookupTimeout: "1 second" })
      )
      assert.strictEqual(code, "no_answer")
      assert.include(message, `cannot look up web.shop (A, AAAA): no response from ${server.address} within 1000 ms`)
    })
  )
})

describe("the TTL", () => {
  it.live("delays the next lookup with respectTtl, and not without it", () =>
    Effect.gen(function* () {
      /** Returns the milliseconds that two lookups take. */
      const lookUpTwice = Effect.fnUntraced(function* (respectTtl: boolean, ttl: number) {
        const { address } = yield* serving([a("web.shop", "10.0.0.1", ttl)])
        const options = { domain: "web.shop", type: "A", servers: [address], refreshInterval: "20 millis" } as const
        const source = yield* Dns.make({ ...options, respectTtl })
        const began = performance.now()
        yield* Stream.runDrain(Stream.take(source.looks(context), 2))
        return performance.now() - began
      })
      // The second lookup starts when the records are a second old; a tenth is left for clocks that differ.
      assert.isAbove(yield* lookUpTwice(true, 1), 900)
      assert.isBelow(yield* lookUpTwice(false, 20), 10_000)
    })
  )
})

describe("new pods", () => {
  it.live("are found although their name did not exist before", () =>
    Effect.gen(function* () {
      const server = yield* serving([])
      const source = yield* Dns.make({ domain: "web.shop", servers: [server.address], refreshInterval: "20 millis" })
      const sizes: Array<number> = []
      yield* Stream.runForEach(
        Stream.takeUntil(source.looks(context), (lookup) => lookup._tag === "Peers" && lookup.peers.length > 0),
        (lookup) =>
          Effect.sync(() => {
            sizes.push(lookup._tag === "Peers" ? lookup.peers.length : -1)
            server.handle = zone(pods)
          })
      )
      assert.deepStrictEqual(sizes, [0, 3])
    })
  )
})
