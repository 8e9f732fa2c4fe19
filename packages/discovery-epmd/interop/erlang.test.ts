import { assert, describe, it } from "@effect/vitest"
import * as Epmd from "@gc/discovery-epmd"
import { Daemon } from "@gc/discovery-epmd"
import * as Client from "@gc/discovery-epmd/unstable/Client"
import * as Effect from "effect/Effect"
import type * as Scope from "effect/Scope"
import { start } from "@gc/harness/start"
import { until } from "@gc/harness/until"
import { contextOf, run } from "../test/context.ts"
import { freePort, namesAt } from "../test/processes.ts"
import { erl, evaluate, startEpmd } from "./programs.ts"

const host = "127.0.0.1"

interface World {
  readonly name: string
  readonly start: (port: number) => Effect.Effect<unknown, unknown, Scope.Scope>
}

/** The programs that can be the epmd of a host. */
const worlds: ReadonlyArray<World> = [
  { name: "registered with Erlang's epmd", start: startEpmd },
  { name: "registered with a gc node", start: () => Effect.void }
]

const runNode = (name: string, port: number, listenPort: number) =>
  Effect.flatMap(Epmd.make({ port, daemon: { host } }), (source) =>
    run(source, contextOf(`${name}@127.0.0.1`, [`tcp://127.0.0.1:${listenPort}`]))
  )

for (const world of worlds) {
  describe(`nodes ${world.name}`, () => {
    it.live("are visible to Erlang, with their ports", () =>
      Effect.gen(function* () {
        const port = yield* freePort
        yield* world.start(port)
        const lookups = yield* runNode("a", port, 5_001)
        yield* runNode("b", port, 5_002)
        yield* until("both are registered", () => Effect.map(namesAt(port), (names) => names === "a b"))
        assert.strictEqual(
          yield* evaluate(port, "{ok, Names} = net_adm:names(), lists:sort(Names)"),
          '[{"a",5001},{"b",5002}]'
        )
        assert.strictEqual(yield* evaluate(port, 'erl_epmd:port_please("a", {127,0,0,1})'), "{port,5001,6}")
        assert.strictEqual(yield* evaluate(port, 'erl_epmd:port_please("c", {127,0,0,1})'), "noport")
        yield* until("a finds b", () => lookups.at(-1) === "b@127.0.0.1 at tcp://127.0.0.1:5002")
      })
    )

    it.live("ignore an Erlang node that is registered there, too", () =>
      Effect.gen(function* () {
        const port = yield* freePort
        yield* world.start(port)
        const lookups = yield* runNode("a", port, 5_001)
        yield* until("a is registered", () => Effect.map(namesAt(port), (names) => names === "a"))
        yield* erl(port, ["-sname", "x@localhost"])
        yield* until("x is registered", () => Effect.map(namesAt(port), (names) => names === "a x"))
        const [x] = (yield* Client.names(host, { port })).filter(({ name }) => name === "x")
        assert.isAbove(x?.port ?? 0, 0)
        const before = lookups.length
        yield* until("six more lookups", () => lookups.length >= before + 6)
        assert.deepStrictEqual([...new Set(lookups)], [""])
      })
    )

    it.live("cannot take the name of an Erlang node, nor the other way round", () =>
      Effect.gen(function* () {
        const port = yield* freePort
        yield* world.start(port)
        yield* runNode("a", port, 5_001)
        yield* until("a is registered", () => Effect.map(namesAt(port), (names) => names === "a"))
        const second = yield* erl(port, ["-sname", "a@localhost"])
        const { code, stderr, stdout } = yield* Effect.promise(() => second.ended)
        assert.notStrictEqual(code, 0)
        assert.include(stdout + stderr, "seems to be in use")
        yield* erl(port, ["-sname", "x@localhost"])
        yield* until("x is registered", () => Effect.map(namesAt(port), (names) => names === "a x"))
        const error = yield* Effect.flip(Client.register({ name: "x", port: 1 }, host, { port }))
        assert.strictEqual(error.reason._tag, "NameTaken")
      })
    )

    it.live("do not answer pings of an Erlang node, and stay registered", () =>
      Effect.gen(function* () {
        const port = yield* freePort
        yield* world.start(port)
        // Like a gc node, the program at this port closes connections with another protocol.
        const { port: listenPort } = yield* Daemon.serve({ host, port: 0 })
        yield* runNode("a", port, listenPort)
        yield* until("a is registered", () => Effect.map(namesAt(port), (names) => names === "a"))
        assert.strictEqual(yield* evaluate(port, "net_adm:ping('a@127.0.0.1')", ["-name", "x@127.0.0.1"]), "pang")
        assert.strictEqual(yield* namesAt(port), "a")
      })
    )

    it.live("stay registered when an Erlang node is killed", () =>
      Effect.gen(function* () {
        const port = yield* freePort
        yield* world.start(port)
        yield* runNode("a", port, 5_001)
        const x = yield* erl(port, ["-sname", "x@localhost"])
        yield* until("x is registered", () => Effect.map(namesAt(port), (names) => names === "a x"))
        x.signal("SIGKILL")
        yield* until("x is gone", () => Effect.map(namesAt(port), (names) => names === "a"))
      })
    )
  })
}

describe("a node that starts without an epmd", () => {
  it.live("serves as epmd in place of Erlang's, also for later nodes", () =>
    Effect.gen(function* () {
      const port = yield* freePort
      yield* runNode("a", port, 5_001)
      yield* until("a is registered", () => Effect.map(namesAt(port), (names) => names === "a"))
      const { ended } = yield* start(["epmd", "-port", String(port), "-address", host])
      yield* ended
      yield* runNode("b", port, 5_002)
      yield* until("both are registered", () => Effect.map(namesAt(port), (names) => names === "a b"))
    })
  )

  it.live("registers again when Erlang's epmd is restarted", () =>
    Effect.gen(function* () {
      const port = yield* freePort
      const lookups = yield* Effect.flatMap(Epmd.make({ port, daemon: false }), (source) =>
        run(source, contextOf("a@127.0.0.1", ["tcp://127.0.0.1:5001"]))
      )
      yield* Effect.scoped(
        Effect.gen(function* () {
          yield* startEpmd(port)
          yield* until("a is registered", () => Effect.map(namesAt(port), (names) => names === "a"))
        })
      )
      yield* until("lookups fail", () => lookups.at(-1)?.startsWith("failed") === true)
      yield* startEpmd(port)
      yield* until("a is registered again", () => Effect.map(namesAt(port), (names) => names === "a"))
    })
  )
})
