import { assert, describe, it } from "@effect/vitest"
import * as Resolver from "@gc/discovery-dns/unstable/Resolver"
import {
  a,
  aaaa,
  answer,
  failing,
  type Handler,
  message,
  type DnsServer,
  dnsServer,
  silent,
  zone
} from "@gc/harness/dnsServer"
import * as Duration from "effect/Duration"
import * as Effect from "effect/Effect"
import * as Result from "effect/Result"
import * as FS from "node:fs"
import { tmpdir } from "node:os"
import { join } from "node:path"
import { ServerOrder } from "../src/internal/resolver/serverOrder.ts"
import { lookUp } from "../src/internal/resolver/lookUp.ts"
import { parseResolvConf } from "../src/internal/resolver/resolvConf.ts"
import { parseServer } from "../src/internal/resolver/servers.ts"

const web = [a("web.shop", "10.0.0.1")]

const using = (servers: ReadonlyArray<string>, options: Resolver.Options = {}) =>
  Resolver.make({ servers, patience: "100 millis", ...options })

const reasonOf = <A>(effect: Effect.Effect<A, Resolver.ResolveError>) =>
  Effect.map(Effect.flip(effect), ({ reason }) => reason)

describe("several servers", () => {
  it.live("are queried in turn if one is silent, fails or is unreachable", () =>
    Effect.gen(function* () {
      const good = yield* dnsServer(zone(web))
      const gone = yield* dnsServer(silent)
      yield* gone.stop
      for (const bad of [yield* dnsServer(silent), yield* dnsServer(failing(2)), yield* dnsServer(failing(5)), gone]) {
        const resolver = yield* using([bad.address, good.address])
        assert.deepInclude(yield* resolver.resolve("web.shop", "A"), { records: ["10.0.0.1"], server: good.address })
        const before = bad.queries.length
        yield* resolver.resolve("web.shop", "A")
        assert.strictEqual(bad.queries.length, before, "a server that failed is queried last for a while")
      }
    })
  )

  it.live("fail the lookup if all of them fail, after one query to each", () =>
    Effect.gen(function* () {
      const servers = [yield* dnsServer(failing(2)), yield* dnsServer(failing(5))]
      const resolver = yield* using(servers.map(({ address }) => address))
      assert.deepInclude(yield* reasonOf(resolver.resolve("web.shop", "A")), { rcode: "SERVFAIL" })
      assert.deepStrictEqual(
        servers.map(({ queries }) => queries.length),
        [1, 1]
      )
    })
  )

  it.live("are queried again if all are silent, and the error of the timeout contains them", () =>
    Effect.gen(function* () {
      const servers = [yield* dnsServer(silent), yield* dnsServer(silent)]
      const resolver = yield* using(
        servers.map(({ address }) => address),
        { lookupTimeout: "3 seconds" }
      )
      const reason = yield* reasonOf(resolver.resolve("web.shop", "A"))
      assert.deepInclude(reason, { _tag: "NoAnswer", servers: servers.map(({ address }) => address), millis: 3_000 })
      assert.deepStrictEqual(
        servers.map(({ queries }) => queries.length),
        [2, 2]
      )
    })
  )

  it.live("share lookupTimeout even if the patience option is longer, and a silent one is queried last next time", () =>
    Effect.gen(function* () {
      const servers = [yield* dnsServer(silent), yield* dnsServer(silent), yield* dnsServer(zone(web))]
      const resolver = yield* using(
        servers.map(({ address }) => address),
        { patience: "5 seconds", lookupTimeout: "3 seconds" }
      )
      for (let lookup = 0; lookup < 2; lookup++) {
        assert.deepStrictEqual((yield* resolver.resolve("web.shop", "A")).records, ["10.0.0.1"])
      }
      assert.deepStrictEqual(
        servers.map(({ queries }) => queries.length),
        [1, 1, 2]
      )
    })
  )

  it.live("take turns at being queried first when `rotate` is set", () =>
    Effect.gen(function* () {
      const servers = [yield* dnsServer(zone(web)), yield* dnsServer(zone(web))]
      const resolver = yield* using(
        servers.map(({ address }) => address),
        { rotate: true }
      )
      for (let round = 0; round < 6; round++) yield* resolver.resolve("web.shop", "A")
      assert.deepStrictEqual(
        servers.map(({ queries }) => queries.length),
        [3, 3]
      )
    })
  )
})

describe("a response without the question", () => {
  const bare =
    (rcode: number, answers: typeof web = []): Handler =>
    (query) => [{ bytes: message(query, { rcode, answers, questions: [], edns: false }) }]

  it.live.each([
    [2, "SERVFAIL"],
    [5, "REFUSED"]
  ] as const)("is reported for code %d, and the next server is queried without a wait", ([rcode, text]) =>
    Effect.gen(function* () {
      const [bad, good] = [yield* dnsServer(bare(rcode)), yield* dnsServer(zone(web))]
      const reason = yield* reasonOf((yield* using([bad.address])).resolve("web.shop", "A"))
      assert.deepInclude(reason, { _tag: "ServerFailure", server: bad.address, rcode: text })
      // A resolver that waited for the first server would outlast the test.
      const resolver = yield* using([bad.address, good.address], { patience: "1 hour", lookupTimeout: "3 hours" })
      assert.deepInclude(yield* resolver.resolve("web.shop", "A"), { records: ["10.0.0.1"], server: good.address })
    })
  )

  it.live("supplies no records and doesn't prove that the name is missing, whatever its code", () =>
    Effect.gen(function* () {
      const server = yield* dnsServer(silent)
      for (let rcode = 0; rcode < 16; rcode++) {
        for (const answers of [[], [a("web.shop", "10.6.6.6")]]) {
          // The genuine response follows, and counts if the first one is ignored.
          server.handle = (query) => [...bare(rcode, answers)(query), ...zone(web)(query)]
          const result = yield* Effect.result((yield* using([server.address])).resolve("web.shop", "A"))
          const seen = Result.isSuccess(result) ? result.success.records.join() : result.failure.reason._tag
          assert.oneOf(seen, ["10.0.0.1", "ServerFailure"], `code ${rcode} with ${answers.length} records`)
        }
      }
    })
  )

  it.live("fails the lookup if it refuses one search domain, and the name is missing in the others", () =>
    Effect.gen(function* () {
      const server = yield* dnsServer((query) => (query.name === "web.shop" ? bare(5, web) : zone([]))(query))
      const resolver = yield* using([server.address], { search: ["shop", "test"] })
      assert.deepInclude(yield* reasonOf(resolver.resolve("web", "A")), { rcode: "REFUSED" })
    })
  )
})

describe("a slow server", () => {
  it.live("is queried again, and its first response still counts", () =>
    Effect.gen(function* () {
      const server = yield* dnsServer((query) => [{ bytes: message(query, { answers: web }), afterMillis: 600 }])
      const resolver = yield* using([server.address])
      assert.deepStrictEqual((yield* resolver.resolve("web.shop", "A")).records, ["10.0.0.1"])
      assert.lengthOf(server.queries, 2)
    })
  )

  it.live("is queried again if a datagram is lost", () =>
    Effect.gen(function* () {
      let lost = 0
      const server = yield* dnsServer((query) => (lost++ === 0 ? [] : zone(web)(query)))
      const resolver = yield* using([server.address])
      assert.deepStrictEqual((yield* resolver.resolve("web.shop", "A")).records, ["10.0.0.1"])
    })
  )
})

describe("a server that stops", () => {
  it.live("fails the lookup until it runs again", () =>
    Effect.gen(function* () {
      const server = yield* dnsServer(zone(web))
      const resolver = yield* using([server.address])
      yield* resolver.resolve("web.shop", "A")
      yield* server.stop
      const reason = yield* reasonOf(resolver.resolve("web.shop", "A"))
      assert.deepInclude(reason, { _tag: "ServerUnreachable", server: server.address, code: "ECONNREFUSED" })
      yield* server.start
      assert.lengthOf((yield* resolver.resolve("web.shop", "A")).records, 1)
    })
  )
})

describe("search domains", () => {
  const search = ["shop.svc.cluster.local", "svc.cluster.local"]

  it.live("are tried until a name has records", () =>
    Effect.gen(function* () {
      const server = yield* dnsServer(zone([a("web.shop.svc.cluster.local", "10.0.0.1")]))
      const resolver = yield* using([server.address], { search, ndots: 5 })
      const found = yield* resolver.resolve("web.shop", "A")
      assert.deepInclude(found, { asked: "web.shop.svc.cluster.local", records: ["10.0.0.1"] })
      assert.deepStrictEqual(
        server.queries.map(({ name }) => name),
        ["web.shop.shop.svc.cluster.local", "web.shop.svc.cluster.local"]
      )
    })
  )

  it.live("are not tried for a name with a trailing dot", () =>
    Effect.gen(function* () {
      const server = yield* dnsServer(zone([]))
      const resolver = yield* using([server.address], { search, ndots: 5 })
      assert.strictEqual((yield* resolver.resolve("web.shop.", "A")).outcome, "NoName")
      assert.lengthOf(server.queries, 1)
    })
  )

  it.live("fail the lookup if one of them fails, even if a later one has records", () =>
    Effect.gen(function* () {
      const server = yield* dnsServer((query) =>
        query.name === "web.svc.cluster.local" ? failing(2)(query) : zone([])(query)
      )
      const resolver = yield* using([server.address], { search, ndots: 5 })
      const error = yield* Effect.flip(resolver.resolve("web", "A"))
      assert.include(error.message, "cannot look up web.svc.cluster.local (A): SERVFAIL")
      assert.include(error.message, "a search domain was appended to web; add a trailing dot to prevent that")
      server.handle = (query) => (query.name === "web" ? zone([a("web", "10.6.6.6")])(query) : failing(2)(query))
      assert.include((yield* Effect.flip(resolver.resolve("web", "A"))).message, "SERVFAIL")
      assert.strictEqual((yield* resolver.resolve("web.", "A")).asked, "web")
      server.handle = (query) => (query.name === "web" ? zone([a("web", "10.0.0.1")])(query) : failing(5)(query))
      assert.strictEqual((yield* resolver.resolve("web", "A")).asked, "web")
      server.handle = (query) => (query.name === "web" ? zone([])(query) : failing(5)(query))
      assert.include((yield* Effect.flip(resolver.resolve("web", "A"))).message, "REFUSED")
    })
  )

  it.live("fail the lookup if one has records but fails for another type, even if a later one has records", () =>
    Effect.gen(function* () {
      const server = yield* dnsServer((query) =>
        query.name !== "web" && query.type === "AAAA"
          ? failing(2)(query)
          : zone([a("web.shop.svc.cluster.local", "10.0.0.1"), a("web", "10.6.6.6")])(query)
      )
      const resolver = yield* using([server.address], { search, ndots: 5 })
      const error = yield* Effect.flip(resolver.resolveTypes("web", ["A", "AAAA"]))
      assert.include(error.message, "cannot look up web.shop.svc.cluster.local (AAAA): SERVFAIL")
    })
  )

  it.live("give the records of all types from the same name", () =>
    Effect.gen(function* () {
      const server = yield* dnsServer(zone([a("web.shop.svc.cluster.local", "10.0.0.1"), aaaa("web", "fd00::6")]))
      const resolver = yield* using([server.address], { search, ndots: 5 })
      const answers = yield* resolver.resolveTypes("web", ["A", "AAAA"])
      assert.deepStrictEqual(
        answers.map(({ records }) => records),
        [["10.0.0.1"], []]
      )
    })
  )
})

describe("options of resolv.conf", () => {
  const lookUpWith = (text: string, server: DnsServer, types: ReadonlyArray<Resolver.RecordType>) =>
    lookUp({
      name: "web.shop",
      types,
      configuration: Effect.succeed({
        ...parseResolvConf(text),
        servers: [Result.getOrThrow(parseServer(server.address))]
      }),
      serverOrder: new ServerOrder(),
      timeout: Duration.seconds(5)
    })

  it.live("include no-aaaa, which omits AAAA unless it is the only type", () =>
    Effect.gen(function* () {
      const server = yield* dnsServer(zone([...web, aaaa("web.shop", "fd00::1")]))
      const answers = yield* lookUpWith("options no-aaaa", server, ["AAAA", "A"])
      assert.deepStrictEqual(
        answers.map(({ outcome, records, type }) => [type, outcome, records]),
        [
          ["AAAA", "NoData", []],
          ["A", "Found", ["10.0.0.1"]]
        ]
      )
      assert.deepStrictEqual((yield* lookUpWith("options no-aaaa", server, ["AAAA"]))[0]?.records, ["fd00::1"])
      assert.deepStrictEqual(
        server.queries.map(({ type }) => type),
        ["A", "AAAA"]
      )
    })
  )

  it.live("include use-vc, which queries only over TCP", () =>
    Effect.gen(function* () {
      const server = yield* dnsServer(zone(web))
      assert.deepStrictEqual((yield* lookUpWith("options use-vc", server, ["A"]))[0]?.records, ["10.0.0.1"])
      assert.deepStrictEqual(
        server.queries.map(({ transport }) => transport),
        ["tcp"]
      )
      yield* server.stop
      const reason = yield* reasonOf(lookUpWith("options use-vc", server, ["A"]))
      assert.deepInclude(reason, { _tag: "ServerUnreachable", server: server.address, code: "ECONNREFUSED" })
    })
  )
})

describe("the resolvConf file", () => {
  const file = Effect.acquireRelease(
    Effect.sync(() => join(FS.mkdtempSync(join(tmpdir(), "gc-dns-")), "resolv.conf")),
    (path) => Effect.sync(() => FS.rmSync(join(path, ".."), { recursive: true }))
  )

  it.live("is read again when it has changed, and fails the lookup while it is missing", () =>
    Effect.gen(function* () {
      const path = yield* file
      const resolver = yield* Resolver.make({ resolvConf: path, patience: "50 millis", lookupTimeout: "300 millis" })
      const reason = yield* reasonOf(resolver.resolve("web", "A"))
      assert.deepInclude(reason, { _tag: "ConfigurationUnreadable", path, code: "ENOENT" })
      assert.include(reason.message, 'list your DNS servers in the "servers" option')
      // No server listens at port 53 of this address: the name in the error shows which version of the file was read.
      for (const domain of ["one.example", "two.example"]) {
        FS.writeFileSync(path, `nameserver 127.77.0.1\nsearch ${domain}\noptions ndots:5\n`)
        const fileIsRead: Effect.Effect<void, unknown> = Effect.flatMap(
          Effect.flip(resolver.resolve("web", "A")),
          ({ name }) => (name === `web.${domain}` ? Effect.void : Effect.andThen(Effect.sleep("50 millis"), fileIsRead))
        )
        yield* fileIsRead
      }
    })
  )

  it.live("is overridden by the options", () =>
    Effect.gen(function* () {
      const path = yield* file
      FS.writeFileSync(path, "nameserver 127.77.0.1\nsearch one.example\noptions ndots:5\n")
      const server = yield* dnsServer((query) => answer(query, [], { rcode: 3 }))
      const resolver = yield* using([server.address], { resolvConf: path })
      yield* resolver.resolve("web", "A")
      assert.deepStrictEqual(
        server.queries.map(({ name }) => name),
        ["web"]
      )
      const searching = yield* Resolver.make({ resolvConf: path, search: ["two.example"] })
      assert.strictEqual((yield* Effect.flip(searching.resolve("web", "A"))).name, "web.two.example")
    })
  )
})

describe("options", () => {
  it.effect.each([
    [null, "options", "is null: expected an object"],
    [{ servers: [] }, "servers", "1 to 16 IP addresses"],
    [{ servers: ["dns.example"] }, "servers", 'is "dns.example": expected an IP address'],
    [{ servers: "10.0.0.1" }, "servers", "1 to 16 IP addresses"],
    [{ search: ["a b"] }, "search", "letters, digits"],
    [{ ndots: 16 }, "ndots", "from 0 to 15"],
    [{ attempts: 0 }, "attempts", "from 1 to 5"],
    [{ attempts: 1.5 }, "attempts", "from 1 to 5"],
    [{ patience: "0 millis" }, "patience", "a positive"],
    [{ lookupTimeout: "soon" }, "lookupTimeout", "a positive"],
    [{ rotate: "yes" }, "rotate", "true or false"],
    [{ resolvConf: "" }, "resolvConf", "the path of a file"],
    [{ server: ["10.0.0.1"] }, "server", 'did you mean "servers"?']
  ] as const)("%o are refused", ([options, option, says]) =>
    Effect.gen(function* () {
      const error = yield* Effect.flip(Resolver.make(options as unknown as Resolver.Options))
      assert.include(error.message, `"${option}"`)
      assert.include(error.message, says)
    })
  )
})
