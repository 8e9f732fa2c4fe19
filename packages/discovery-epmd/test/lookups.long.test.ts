import { assert, describe, it } from "@effect/vitest"
import * as Address from "@gc/core/Address"
import * as Epmd from "@gc/discovery-epmd"
import { Daemon } from "@gc/discovery-epmd"
import * as Client from "@gc/discovery-epmd/unstable/Client"
import { logTo } from "@gc/harness/logs"
import { until } from "@gc/harness/until"
import * as Duration from "effect/Duration"
import * as Effect from "effect/Effect"
import * as Exit from "effect/Exit"
import * as Option from "effect/Option"
import * as Scope from "effect/Scope"
import { encodeNames, encodePort } from "../src/internal/codec.ts"
import { tagOf } from "../src/internal/extra.ts"
import { contextOf, run } from "./context.ts"
import { entryOf, type FakeEpmd, fakeEpmd } from "./fakeEpmd.ts"
import { fakeNames } from "./fakeNames.ts"
import { freePort, namesAt } from "./processes.ts"

const host = "127.0.0.1"
const tag = tagOf("test")
const context = contextOf("a@rosa", ["tcp://127.0.0.1:5001"])

const gc = (name: string, port: number, { address = `tcp://127.0.0.1:${port}`, cluster = tag } = {}) =>
  entryOf(name, port, `gc1 ${cluster} ${name}@rosa ${address}`)

/** Returns the first lookup of a source that does not register, for an epmd with these names. */
const firstLookup = Effect.fnUntraced(function* (listed: FakeEpmd["listed"], options: Epmd.Options = {}) {
  const epmd = yield* fakeEpmd
  epmd.listed = listed
  const source = yield* Epmd.make({ ...options, port: epmd.port, register: false })
  const lookups = yield* run(source, context, Duration.infinity)
  yield* until("a lookup", () => lookups.length > 0)
  return { peers: lookups[0], requests: epmd.requests }
})

/** Collects the messages of the log. */
const logs = () => {
  const lines: Array<string> = []
  return { lines, layer: logTo(lines) }
}

describe("a lookup", () => {
  it.live("finds the other gc nodes of this cluster", () =>
    Effect.gen(function* () {
      const { peers, requests } = yield* firstLookup([
        gc("a", 5_001),
        gc("b", 5_002),
        gc("c", 5_003, { cluster: tagOf("other") }),
        gc("d", 5_004, { cluster: "-" }),
        gc("e", 5_005, { address: "wss://10.0.0.7:5005/gc" }),
        entryOf("erlang", 5_006),
        entryOf("forged", 5_007, `gc1 ${tag} other@rosa tcp://127.0.0.1:5007`)
      ])
      assert.strictEqual(
        peers,
        "b@rosa at tcp://127.0.0.1:5002, d@rosa at tcp://127.0.0.1:5004, e@rosa at wss://10.0.0.7:5005/gc"
      )
      assert.strictEqual(requests.PortPlease2, 7)
    })
  )

  it.live("finds only the nodes in `nodes`", () =>
    Effect.gen(function* () {
      const nodes = ["a@rosa", "b@rosa", "c@rosa"]
      const { peers } = yield* firstLookup([gc("a", 5_001), gc("b", 5_002), gc("d", 5_004)], { hosts: [host], nodes })
      assert.strictEqual(peers, "b@rosa at tcp://127.0.0.1:5002")
    })
  )

  it.live("does not query names that a gc node cannot have", () =>
    Effect.gen(function* () {
      const { peers, requests } = yield* firstLookup([
        gc("b", 5_002),
        entryOf("with blank", 1),
        entryOf("with@at", 1),
        entryOf("", 1),
        entryOf("line\nname forged at port 1\nname more", 1),
        entryOf("zero", 0),
        entryOf("n".repeat(255), 1),
        entryOf("n\xc3\xa4me", 1)
      ])
      assert.strictEqual(peers, "b@rosa at tcp://127.0.0.1:5002")
      // The two faked names are queried, too, and do not exist.
      assert.strictEqual(requests.PortPlease2, 3)
    })
  )

  it.live("queries a name once while its line in the listing stays the same", () =>
    Effect.gen(function* () {
      const epmd = yield* fakeEpmd
      epmd.listed = [gc("b", 5_002), entryOf("erlang", 5_003)]
      const lookups = yield* run(yield* Epmd.make({ port: epmd.port, register: false }), context, Duration.millis(10))
      yield* until("six lookups", () => lookups.length >= 6)
      assert.strictEqual(epmd.requests.PortPlease2, 2)
      epmd.listed = [gc("b", 5_004), entryOf("erlang", 5_003)]
      yield* until("b has moved", () => lookups.at(-1) === "b@rosa at tcp://127.0.0.1:5004")
      assert.strictEqual(epmd.requests.PortPlease2, 3)
    })
  )

  it.live("queries a listed name again in the next lookup if epmd did not know it", () =>
    Effect.gen(function* () {
      const epmd = yield* fakeEpmd
      epmd.listed = [gc("b", 5_002)]
      epmd.respond = (request) => {
        if (request._tag === "Names") return encodeNames(epmd.port, epmd.listed)
        epmd.respond = undefined
        return encodePort(undefined)
      }
      const lookups = yield* run(yield* Epmd.make({ port: epmd.port, register: false }), context)
      yield* until("b is found", () => lookups.at(-1) === "b@rosa at tcp://127.0.0.1:5002")
      assert.strictEqual(epmd.requests.PortPlease2, 2)
    })
  )

  it.live("finds the epmd of this machine as soon as its host name resolves", () =>
    Effect.gen(function* () {
      const epmd = yield* fakeEpmd
      epmd.listed = [gc("b", 5_002)]
      const names = yield* fakeNames("rosa")
      const source = yield* Epmd.make({ port: epmd.port, hosts: ["rosa"], register: false })
      const lookups = yield* run(source, context)
      yield* until("two lookups", () => lookups.length >= 2)
      assert.isTrue(lookups.every((lookup) => lookup.includes("unknown host")))
      // An address of this machine that its epmd does not listen on.
      names.address = "127.0.0.2"
      yield* until("b is found", () => lookups.at(-1) === "b@rosa at tcp://127.0.0.1:5002")
    })
  )

  it.live("recognises this machine by a host name that failed to resolve once", () =>
    Effect.gen(function* () {
      const { port } = yield* Daemon.serve({ host: "0.0.0.0", port: 0 })
      yield* Client.register({ name: "b", port: 5_002, extra: Buffer.from(gc("b", 5_002).extra) }, host, { port })
      const names = yield* fakeNames("rosa")
      names.address = "127.0.0.2"
      names.failures = 1
      const source = yield* Epmd.make({ port, hosts: ["rosa"], register: false })
      const lookups = yield* run(source, context)
      yield* until("b is found", () => lookups.at(-1) === "b@rosa at tcp://127.0.0.1:5002")
      assert.strictEqual(names.failures, 0)
    })
  )

  it.live("fails if one of its queries fails, and does not give a smaller set", () =>
    Effect.gen(function* () {
      const epmd = yield* fakeEpmd
      epmd.listed = [gc("b", 5_002), gc("c", 5_003)]
      epmd.respond = (request) =>
        request._tag === "Names" ? Buffer.from("\0\0\0\0name b at port 5002\nname c at port 5003\n") : Buffer.of(119)
      const lookups = yield* run(yield* Epmd.make({ port: epmd.port, register: false }), context)
      yield* until("two lookups", () => lookups.length >= 2)
      assert.isTrue(
        lookups.every((lookup) => lookup.startsWith(`failed: discovery epmd:127.0.0.1: epmd at 127.0.0.1:`))
      )
    })
  )

  it.live("fails for an unreachable host without affecting other hosts", () =>
    Effect.gen(function* () {
      const epmd = yield* fakeEpmd
      epmd.listed = [gc("b", 5_002)]
      const source = yield* Epmd.make({ port: epmd.port, hosts: ["127.0.0.2", host], register: false })
      assert.deepStrictEqual(
        source.sources?.map(({ name }) => name),
        ["epmd:127.0.0.2", "epmd:127.0.0.1"]
      )
      const lookups = yield* run(source, context)
      yield* until("lookups at both", () => lookups.length >= 6 && new Set(lookups).size === 2)
      const [down, up] = [...new Set(lookups)].toSorted((left) => (left.startsWith("failed") ? -1 : 1))
      assert.match(
        down ?? "",
        /^failed: discovery epmd:127\.0\.0\.2: epmd at 127\.0\.0\.2:\d+: no epmd is running there/
      )
      assert.strictEqual(up, "b@rosa at tcp://127.0.0.1:5002")
    })
  )

  it.live("waits for the first attempt to register, for every host", () =>
    Effect.gen(function* () {
      const own = yield* fakeEpmd
      const source = yield* Epmd.make({ port: own.port, hosts: ["localhost", "127.0.0.2"], timeout: "2 seconds" })
      own.respond = () => undefined
      const lookups = yield* run(source, context)
      yield* until("the attempt to register", () => own.requests.Alive2 > 0)
      yield* Effect.sleep("100 millis")
      assert.strictEqual(own.requests.Alive2, 1)
      assert.deepStrictEqual([lookups.length, own.requests.Names], [0, 0])
      own.respond = undefined
      yield* until(
        "lookups at both",
        () => lookups.some((lookup) => lookup === "") && lookups.some((lookup) => lookup.startsWith("failed"))
      )
    })
  )

  it.live("fails with `daemon: false` until an epmd is running", () =>
    Effect.gen(function* () {
      const port = yield* freePort
      const lookups = yield* run(yield* Epmd.make({ port, daemon: false }), context)
      yield* until("two lookups", () => lookups.length >= 2)
      assert.isTrue(lookups.every((lookup) => lookup.startsWith("failed")))
      assert.strictEqual(yield* namesAt(port), "none")
      yield* Daemon.serve({ host, port })
      yield* until("it is registered", () => Effect.map(namesAt(port), (names) => names === "a"))
      yield* until("a successful lookup", () => lookups.at(-1) === "")
    })
  )
})

describe("the registration of a node", () => {
  it.live("is hidden, and has its name and address", () =>
    Effect.gen(function* () {
      const { port } = yield* Daemon.serve({ host, port: 0 })
      yield* run(yield* Epmd.make({ port }), contextOf("a@rosa", ["tcp://0.0.0.0:1", "tls://10.0.0.7:5001"]))
      yield* until("it is registered", () => Effect.map(namesAt(port), (names) => names === "a"))
      const found = Option.getOrThrow(yield* Client.port("a", host, { port }))
      assert.deepStrictEqual(
        { ...found, extra: Buffer.from(found.extra).toString() },
        {
          name: "a",
          port: 5_001,
          hidden: true,
          protocol: 0,
          versions: [5, 6],
          extra: `gc1 ${tag} a@rosa tls://10.0.0.7:5001`
        }
      )
    })
  )

  it.live("is updated when the node listens on another port", () =>
    Effect.gen(function* () {
      const { port } = yield* Daemon.serve({ host, port: 0 })
      const moving = contextOf("a@rosa", [])
      yield* run(yield* Epmd.make({ port }), moving)
      const listed = Effect.map(Effect.orDie(Client.names(host, { port })), (lines) =>
        lines.map((line) => line.port).join()
      )
      yield* Effect.sleep("50 millis")
      assert.strictEqual(yield* listed, "")
      for (const next of [5_001, 5_002]) {
        moving.self.addresses = [Address.make("tcp", "127.0.0.1", next)]
        yield* until(`it is registered at ${next}`, () => Effect.map(listed, (ports) => ports === String(next)))
      }
    })
  )

  it.live("logs once that the name is taken, and succeeds when it is free", () => {
    const { layer, lines } = logs()
    return Effect.gen(function* () {
      const { port } = yield* Daemon.serve({ host, port: 0 })
      const other = yield* Scope.make()
      yield* Scope.provide(Client.register({ name: "a", port: 1 }, host, { port }), other)
      yield* run(yield* Epmd.make({ port }), context)
      yield* until("the warning", () => lines.length > 0)
      yield* Effect.sleep("700 millis")
      const warning = `cannot register this node with epmd yet, and will keep trying: epmd at 127.0.0.1:${port}: the name "a" is already registered; rename this node, or stop the other program`
      assert.deepStrictEqual(lines, [warning])
      yield* Scope.close(other, Exit.void)
      yield* until("it is registered", () =>
        Effect.map(Client.names(host, { port }), (names) => names[0]?.port === 5_001)
      )
      yield* until("the second message", () => lines.length > 1)
      assert.deepStrictEqual(lines.slice(1), ["this node is now registered with epmd"])
    }).pipe(Effect.provide(layer))
  })

  it.live("advises another port if epmd closes it without a response, which a failed lookup doesn't", () => {
    const { layer, lines } = logs()
    return Effect.gen(function* () {
      const epmd = yield* fakeEpmd
      epmd.respond = () => Buffer.alloc(0)
      const lookups = yield* run(yield* Epmd.make({ port: epmd.port }), context)
      yield* until("it has tried again", () => epmd.requests.Alive2 > 2 && lookups.length > 0)
      assert.lengthOf(lines, 1)
      assert.match(lines[0]!, /^cannot register this node .*ERL_EPMD_PORT/)
      assert.include(lookups[0], "the connection closed")
      assert.notInclude(lookups[0], "ERL_EPMD_PORT")
    }).pipe(Effect.provide(layer))
  })

  it.live("is kept after the single lookup that an infinite interval allows", () =>
    Effect.gen(function* () {
      const { port } = yield* Daemon.serve({ host, port: 0 })
      const lookups = yield* run(yield* Epmd.make({ port }), context, Duration.infinity)
      yield* until("the lookup", () => lookups.length === 1)
      yield* Effect.sleep("100 millis")
      assert.strictEqual(yield* namesAt(port), "a")
    })
  )
})
