import { describe, expect, it } from "@effect/vitest"
import { Effect, Metric, Stream } from "effect"
import { TestClock } from "effect/testing"
import type { Cluster } from "../src/Cluster.ts"
import { servedWithEffect } from "./support/procedures.ts"
import { hang, simulate } from "./support/simulated.ts"

/** Returns the non-zero values of a node's `gc_calls_total`, by name and outcome. */
const countsOf = (node: Cluster): Record<string, number> =>
  Object.fromEntries(
    node
      .metrics("json")
      .filter(({ name, value }) => name === "gc_calls_total" && value > 0)
      .map(({ labels, value }) => [`${labels["name"]} ${labels["outcome"]}`, value])
  )

const secondsOf = (node: Cluster): number | undefined =>
  node.metrics("json").find(({ name }) => name === "gc_call_seconds_total")?.value

const gate = () => {
  let open = (): void => {}
  const opened = new Promise<void>((resolve) => (open = resolve))
  return { open, opened }
}

describe("the call counters of @gc/node", () => {
  it("count answered, failed and cancelled calls on the server, and unserved calls on the caller", async () => {
    const net = await simulate(["a", "b"])
    const { a, b } = net.nodes
    b.serve("fine", () => 1)
    b.serve("throws", () => Promise.reject(new Error("a bug")))
    b.serve("unsendable", () => new Map([[1, 2]]))
    b.serve("hangs", hang)
    const names = ["fine", "fine", "throws", "unsendable", "hangs", "missing"]
    await net.run(Promise.allSettled(names.map((name) => a.call(name, null, { timeout: 1_000 }))))
    await net.run(Promise.allSettled([a.call("missing", null, { timeout: 30_000 })]))
    await net.advance("1 second")
    expect(countsOf(a)).toEqual({ "call.missing unserved": 2 })
    expect(countsOf(b)).toEqual({
      "call.fine answered": 2,
      "call.throws failed": 1,
      "call.unsendable failed": 1,
      "call.hangs cancelled": 1
    })
  })

  it("count a stream that its reader closes as answered, and measure its time up to the first item", async () => {
    const net = await simulate(["a", "b"])
    const { a, b } = net.nodes
    const first = gate()
    b.serve("items", async function* () {
      await first.opened
      yield 1
      await hang()
    })
    await net.advance("1 second")
    const items = a.stream("items")
    const item = items.next()
    await net.advance("2 seconds")
    first.open()
    await net.run(item)
    await net.advance("10 seconds")
    await items.return()
    await net.advance("2 seconds")
    expect(countsOf(b)).toEqual({ "call.items answered": 1 })
    expect(secondsOf(b)).toBeCloseTo(2, 1)
  })

  it("count a stream as answered if its reader closes it before the first item", async () => {
    const net = await simulate(["a", "b"])
    const { a, b } = net.nodes
    b.serve("news", async function* () {
      yield await hang()
    })
    await net.advance("1 second")
    const closing = new AbortController()
    const item = Promise.allSettled([a.stream("news", null, { signal: closing.signal }).next()])
    await net.advance("2 seconds")
    closing.abort()
    await net.run(item)
    await net.advance("2 seconds")
    expect(countsOf(b)).toEqual({ "call.news answered": 1 })
  })

  it("count all of 3,000 concurrent calls, and report their average duration", async () => {
    const net = await simulate(["a"])
    const { a } = net.nodes
    const answer = gate()
    a.serve("slow", () => answer.opened)
    const calls = Promise.all(Array.from({ length: 3_000 }, () => a.call("slow")))
    await net.advance("1 second")
    answer.open()
    await net.run(calls)
    await net.advance("1 second")
    expect(countsOf(a)).toEqual({ "call.slow answered": 3_000 })
    expect((secondsOf(a) ?? 0) / 3_000).toBeCloseTo(1, 1)
  })

  it('group the names after the first 128 as "other", and include calls made just before the node leaves', async () => {
    const net = await simulate(["a"])
    const { a } = net.nodes
    const names = Array.from({ length: 131 }, (_, index) => `n${index}`)
    for (const name of names) a.serve(name, () => 1)
    await net.run(Promise.all(names.map((name) => a.call(name))))
    await net.run(a.leave())
    expect(Object.keys(countsOf(a))).toHaveLength(129)
    expect(countsOf(a)).toMatchObject({ "call.n127 answered": 1, "other answered": 3 })
  })
})

describe("the call counters of Procedures.layerServer", () => {
  it.effect("count a declared error as answered, and any other error as failed", () =>
    Effect.gen(function* () {
      const { plain, run, settle, shop } = yield* servedWithEffect()
      for (const product of ["tea", "rum", "bug", "wrong result", "undeclared error", "interrupted", 7]) {
        yield* settle(() => plain.call("price", { product }))
      }
      const caller = new AbortController()
      const waiting = plain.call("wait", 60, { signal: caller.signal }).catch(() => {})
      yield* TestClock.adjust("1 second")
      caller.abort()
      yield* settle(() => waiting)
      yield* run(Stream.runHead(shop.any.count(100_000)))
      yield* TestClock.adjust("2 seconds")
      const counts = (yield* Metric.snapshot).flatMap(({ attributes, id, state }) =>
        id === "gc_calls_total" && "count" in state && state.count > 0
          ? [`${attributes?.["name"]} ${attributes?.["outcome"]} ${state.count}`]
          : []
      )
      expect(counts.toSorted()).toEqual([
        "call.count answered 1",
        "call.price answered 2",
        "call.price failed 5",
        "call.wait cancelled 1"
      ])
    }).pipe(Effect.provideService(Metric.MetricRegistry, new Map()))
  )
})
