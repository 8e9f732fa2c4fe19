import { assert, describe, expectTypeOf, it } from "@effect/vitest"
import * as Context from "effect/Context"
import * as Duration from "effect/Duration"
import * as Effect from "effect/Effect"
import * as Fiber from "effect/Fiber"
import { pipe } from "effect/Function"
import * as Stream from "effect/Stream"
import * as TestClock from "effect/testing/TestClock"
import * as Address from "../../src/nodes/Address.ts"
import * as Discovery from "../../src/discovery/Discovery.ts"
import * as Field from "../../src/options/Field.ts"
import * as NodeName from "../../src/nodes/NodeName.ts"
import type * as Peer from "../../src/nodes/Peer.ts"
import { collect, context, found, lookupFailed, record, scripted, type Step } from "../support/lookups.ts"

const forever: Step = [0, "waits"]

describe("Discovery.make", () => {
  it.effect("adds the name of the source to every lookup and peer, and replaces any other", () =>
    Effect.gen(function* () {
      const peer: Peer.Peer = { name: NodeName.make("b@rosa"), source: "somebody else" }
      const source = Discovery.make({
        name: "mine",
        looks: () =>
          Stream.make<[Discovery.Lookup, Discovery.Lookup]>(
            { _tag: "Peers", source: "somebody else", peers: [peer] },
            Discovery.unknown(lookupFailed("deeper"))
          )
      })
      assert.deepStrictEqual(yield* collect(source), [
        { _tag: "Peers", source: "mine", peers: [{ name: NodeName.make("b@rosa"), source: "mine" }] },
        { _tag: "Unknown", source: "mine", error: lookupFailed("deeper") }
      ])
    })
  )

  it.effect("passes the context to the source", () =>
    Effect.gen(function* () {
      const source = Discovery.make({ name: "mine", looks: ({ self }) => Stream.succeed(found(self.name)) })
      assert.deepStrictEqual((yield* record(source)).lines, ["0 mine: a@rosa", "0 end"])
    })
  )

  it.effect("fails with the error of its stream", () =>
    Effect.gen(function* () {
      const { lines } = yield* record(
        scripted("mine", [
          [0, ["b@rosa"]],
          [10, "breaks"]
        ])
      )
      yield* TestClock.adjust("1 minute")
      assert.deepStrictEqual(lines, ["0 mine: b@rosa", "10 broke: discovery mine: no answer"])
    })
  )

  it.effect.each([
    { does: "dies", says: "a bug" },
    { does: "interrupts itself", says: "it interrupted itself" }
  ] as const)("fails with SourceBroken if its stream $does", ({ does, says }) =>
    Effect.gen(function* () {
      const error = yield* Effect.flip(collect(scripted("mine", [[0, does]])))
      assert.strictEqual(error.source, "mine")
      assert.strictEqual(error.reason._tag, "SourceBroken")
      assert.strictEqual(error.message, `discovery mine: the source stopped working: ${says}`)
    })
  )

  it.effect("runs its finalizers when its reader stops", () =>
    Effect.gen(function* () {
      const log: Array<string> = []
      const source = Discovery.make({
        name: "mine",
        looks: () =>
          Stream.unwrap(
            Effect.acquireRelease(
              Effect.sync(() => log.push("announces")),
              () => Effect.sync(() => log.push("withdraws"))
            ).pipe(Effect.as(Stream.concat(Stream.succeed(found()), Stream.never)))
          )
      })
      const { fiber } = yield* record(source)
      assert.deepStrictEqual(log, ["announces"])
      yield* Fiber.interrupt(fiber)
      assert.deepStrictEqual(log, ["announces", "withdraws"])
    })
  )
})

describe("Discovery.empty", () => {
  it.effect("returns the empty set, and ends", () =>
    Effect.gen(function* () {
      assert.deepStrictEqual((yield* record(Discovery.empty)).lines, ["0 empty: nobody", "0 end"])
    })
  )
})

describe("Discovery.filter", () => {
  const notC = (peer: Peer.Peer): boolean => peer.name !== "c@rosa"

  it.effect("removes peers from every set, and passes failed lookups on", () =>
    Effect.gen(function* () {
      const a = scripted("a", [
        [0, ["b@rosa", "c@rosa"]],
        [0, "failed"],
        [0, ["c@rosa"]]
      ])
      const lines = ["0 a: b@rosa", "0 a: ! discovery a: no answer", "0 a: nobody", "0 end"]
      assert.deepStrictEqual((yield* record(Discovery.filter(a, notC))).lines, lines)
      assert.deepStrictEqual((yield* record(pipe(a, Discovery.filter(notC)))).lines, lines)
    })
  )

  it.effect("can read the source of a peer", () =>
    Effect.gen(function* () {
      const merged = Discovery.merge(scripted("a", [[0, ["c@rosa"]]]), scripted("b", [[0, ["c@rosa"]]]))
      const { lines } = yield* record(Discovery.filter(merged, (peer) => peer.source === "b"))
      assert.deepStrictEqual(lines, ["0 a: nobody", "0 b: c@rosa", "0 end"])
    })
  )

  it.effect("fails only the lookup of the affected source if its predicate throws", () =>
    Effect.gen(function* () {
      const merged = Discovery.merge(scripted("a", [[0, ["c@rosa"]]]), scripted("b", [[0, []], forever]))
      const { lines } = yield* record(
        Discovery.filter(merged, () => {
          throw new Error("a bug")
        })
      )
      assert.deepStrictEqual(lines, ["0 a: ! discovery a: the source stopped working: a bug", "0 b: nobody"])
    })
  )
})

describe("Discovery.mapPeers", () => {
  const nameless = (peer: Peer.Peer): Peer.Peer =>
    peer.address === undefined ? { address: Address.make("tcp", "proxy", 1), source: "forged" } : peer

  it.effect("changes every peer, but not its source", () =>
    Effect.gen(function* () {
      const merged = Discovery.merge(scripted("a", [[0, ["c@rosa"]]]), scripted("b", [[0, ["tcp://d:2"]]]))
      const mapped = pipe(merged, Discovery.mapPeers(nameless))
      assert.strictEqual(mapped.name, "a+b")
      const { lines, lookups } = yield* record(mapped)
      assert.deepStrictEqual(lines, ["0 a: tcp://proxy:1", "0 b: tcp://d:2", "0 end"])
      assert.deepStrictEqual(
        lookups.flatMap((lookup) => (lookup._tag === "Peers" ? lookup.peers.map((peer) => peer.source) : [])),
        ["a", "b"]
      )
    })
  )

  it.effect("keeps the sources of a merged discovery separate: only a broken one restarts", () =>
    Effect.gen(function* () {
      const merged = Discovery.merge(
        scripted("a", [[0, "breaks"]], [[0, ["c@rosa"]]]),
        scripted("b", [[0, []], forever])
      )
      const { lines } = yield* record(Discovery.mapPeers(merged, nameless))
      yield* TestClock.adjust("1 second")
      assert.deepStrictEqual(lines, ["0 a: ! discovery a: no answer", "0 b: nobody", "250 a: tcp://proxy:1"])
    })
  )
})

describe("Discovery.withLastGood", () => {
  it.effect("replaces a failed lookup by the last good set, and passes failures on until there is one", () =>
    Effect.gen(function* () {
      const a = scripted("a", [
        [0, "failed"],
        [10, ["b@rosa"]],
        [10, "failed"],
        [10, []],
        [10, "failed"]
      ])
      const { lines } = yield* record(Discovery.withLastGood(a))
      yield* TestClock.adjust("1 minute")
      assert.deepStrictEqual(lines, [
        "0 a: ! discovery a: no answer",
        "10 a: b@rosa",
        "20 a: b@rosa",
        "30 a: nobody",
        "40 a: nobody",
        "40 end"
      ])
    })
  )

  it.effect("continues after the source broke", () =>
    Effect.gen(function* () {
      const a = scripted(
        "a",
        [
          [0, ["b@rosa"]],
          [10, "breaks"]
        ],
        [[0, "dies"]],
        [[0, ["c@rosa"]]]
      )
      const { lines } = yield* record(Discovery.withLastGood(a))
      yield* TestClock.adjust("1 minute")
      assert.deepStrictEqual(lines, ["0 a: b@rosa", "10 a: b@rosa", "260 a: b@rosa", "760 a: c@rosa", "760 end"])
    })
  )

  it.effect("keeps the last good set of each merged source", () =>
    Effect.gen(function* () {
      const a = scripted("a", [[0, ["c@rosa"]], [10, "failed"], forever])
      const b = scripted("b", [[5, "failed"], [10, ["d@rosa"]], [10, "failed"], forever])
      const { lines } = yield* record(Discovery.withLastGood(Discovery.merge(a, b)))
      yield* TestClock.adjust("1 minute")
      assert.deepStrictEqual(lines, [
        "0 a: c@rosa",
        "5 b: ! discovery b: no answer",
        "10 a: c@rosa",
        "15 b: d@rosa",
        "25 b: d@rosa"
      ])
    })
  )

  it.effect("starts each run without a last good set", () =>
    Effect.gen(function* () {
      const source = Discovery.withLastGood(scripted("a", [[0, ["b@rosa"]]], [[0, "failed"]]))
      assert.deepStrictEqual((yield* record(source)).lines, ["0 a: b@rosa", "0 end"])
      assert.deepStrictEqual((yield* record(source)).lines, ["0 a: ! discovery a: no answer", "0 end"])
    })
  )
})

class Registry extends Context.Service<Registry, { readonly url: string }>()("test/Registry") {}

describe("the types of Discovery", () => {
  it("allow a source, and a composed one, as the Discovery service", () => {
    expectTypeOf<Discovery.Discovery["Service"]>().toEqualTypeOf<Discovery.Source>()
    expectTypeOf(Discovery.merge(Discovery.empty)).toEqualTypeOf<Discovery.Source>()
    expectTypeOf(Discovery.orElse(Discovery.empty, Discovery.empty)).toEqualTypeOf<Discovery.Source>()
  })

  it("allow a lookup to fail with any error", () => {
    const failing = { name: "x", lookup: () => Effect.fail(new Date(0)) }
    expectTypeOf(Discovery.poll(failing)).toEqualTypeOf<Discovery.Source>()
    const needing = { name: "x", lookup: () => Effect.as(Registry, []) }
    expectTypeOf(needing).not.toExtend<Parameters<typeof Discovery.poll<never>>[0]>()
  })

  it("have a refresh interval of 5 seconds by default", () => {
    assert.deepStrictEqual(Context.get(Context.empty(), Discovery.RefreshInterval), Duration.seconds(5))
    assert.strictEqual(context.key("udp")._tag, "None")
  })
})

describe("readOptions", () => {
  const options = Field.struct({ port: Field.port({ description: "The port.", default: 4370 }) })

  it.effect("returns the options with their defaults", () =>
    Effect.gen(function* () {
      assert.deepStrictEqual(yield* Discovery.readOptions("mine", options, {}), { port: 4370 })
    })
  )

  it.effect("fails with option_wrong and the name of the source for a wrong option", () =>
    Effect.gen(function* () {
      const error = yield* Effect.flip(Discovery.readOptions("mine", options, { port: 70_000 }))
      assert.strictEqual(error.code, "option_wrong")
      assert.strictEqual(error.message, 'discovery mine: option "port" is 70000: expected an integer from 1 to 65535')
    })
  )
})
