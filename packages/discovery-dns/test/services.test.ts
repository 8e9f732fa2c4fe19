import { assert, describe, it } from "@effect/vitest"
import { a, aaaa, answer, failing, type Handler, dnsServer, srv, zone } from "@gc/harness/dnsServer"
import * as Effect from "effect/Effect"
import { findPeers, service, serving } from "./lookups.ts"

describe("SRV records", () => {
  const two = [srv(service, "pod-1.web.shop", 4371), srv(service, "Pod-2.web.shop", 4372)]
  const addresses = [a("pod-1.web.shop", "10.0.0.1"), a("pod-2.web.shop", "10.0.0.2")]

  it.live("become peers with the host names and ports of their targets by default", () =>
    Effect.gen(function* () {
      const server = yield* serving(two)
      const options = { domain: service, type: "SRV", servers: [server.address] } as const
      const names = ["tcp://pod-1.web.shop:4371", "tcp://pod-2.web.shop:4372"]
      assert.deepStrictEqual(yield* findPeers(options), names)
      assert.lengthOf(server.queries, 1, "targets are not resolved")
      assert.deepStrictEqual(yield* findPeers({ ...options, basename: "web" }), [
        "web@pod-1.web.shop at tcp://pod-1.web.shop:4371",
        "web@pod-2.web.shop at tcp://pod-2.web.shop:4372"
      ])
    })
  )

  it.live("use the addresses of the additional section without further queries", () =>
    Effect.gen(function* () {
      const unrelated = aaaa("ns.shop", "fd00::6")
      const server = yield* dnsServer((query) => answer(query, two, { additionals: [...addresses, unrelated] }))
      const options = { domain: service, type: "SRV", hostType: "ip", servers: [server.address] } as const
      assert.deepStrictEqual(yield* findPeers(options), ["tcp://10.0.0.1:4371", "tcp://10.0.0.2:4372"])
      assert.lengthOf(server.queries, 1)
    })
  )

  it.live("have their targets resolved, in both families, if the additional section is empty", () =>
    Effect.gen(function* () {
      const zoned = zone([...addresses, aaaa("pod-2.web.shop", "fd00::2")])
      const handle: Handler = (query) =>
        query.type === "SRV" ? answer(query, two, { additionals: addresses.slice(0, 1) }) : zoned(query)
      const server = yield* dnsServer(handle)
      const options = { domain: service, type: "SRV", hostType: "ip", servers: [server.address] } as const
      assert.deepStrictEqual(yield* findPeers(options), ["tcp://10.0.0.1:4371", "tcp://10.0.0.2:4372"])
      server.handle = (query) => (query.type === "SRV" ? answer(query, two) : zoned(query))
      assert.deepStrictEqual(yield* findPeers(options), [
        "tcp://10.0.0.1:4371",
        "tcp://10.0.0.2:4372",
        "tcp://[fd00::2]:4372"
      ])
    })
  )

  it.live("have a target resolved for the family that is missing in the additional section", () =>
    Effect.gen(function* () {
      const included = [...addresses, aaaa("pod-1.web.shop", "fd00::1")]
      const server = yield* dnsServer((query) =>
        query.type === "SRV"
          ? answer(query, two, { additionals: included })
          : zone([aaaa("pod-2.web.shop", "fd00::2")])(query)
      )
      const options = { domain: service, type: "SRV", hostType: "ip", servers: [server.address] } as const
      assert.lengthOf(yield* findPeers(options), 4)
      assert.deepStrictEqual(
        server.queries.map(({ name, type }) => `${type} ${name}`),
        [`SRV ${service}`, "AAAA pod-2.web.shop"]
      )
    })
  )

  it.live("are left out if their target is `.` or has no address", () =>
    Effect.gen(function* () {
      const server = yield* serving([srv(service, ".", 0)])
      for (const hostType of ["ip", "hostname"] as const) {
        assert.deepStrictEqual(
          yield* findPeers({ domain: service, type: "SRV", hostType, servers: [server.address] }),
          []
        )
      }
      server.handle = zone([...two, ...addresses.slice(0, 1)])
      assert.deepStrictEqual(
        yield* findPeers({ domain: service, type: "SRV", hostType: "ip", servers: [server.address] }),
        ["tcp://10.0.0.1:4371"]
      )
    })
  )

  it.live("use a target that is an IP address without a query", () =>
    Effect.gen(function* () {
      const server = yield* serving([srv(service, "10.0.0.7", 4371), two[0]!, addresses[0]!])
      const options = { domain: service, type: "SRV", hostType: "ip", servers: [server.address] } as const
      assert.deepStrictEqual(yield* findPeers(options), ["tcp://10.0.0.1:4371", "tcp://10.0.0.7:4371"])
    })
  )

  it.live("fail the lookup if one target cannot be resolved", () =>
    Effect.gen(function* () {
      const server = yield* dnsServer((query) =>
        query.name === "pod-2.web.shop" ? failing(2)(query) : zone([...two, ...addresses])(query)
      )
      const error = yield* Effect.flip(
        findPeers({ domain: service, type: "SRV", hostType: "ip", servers: [server.address] })
      )
      assert.include(error.message, `discovery dns: cannot look up pod-2.web.shop (A): SERVFAIL from ${server.address}`)
    })
  )
})
