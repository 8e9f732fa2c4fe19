/** Follows the manual's advice on lost messages, with the code from its pages. A mistake there would only show as stale data. */
import { assert, describe, it } from "@effect/vitest"
import { Channel } from "@gc/core"
import { eventually } from "@gc/harness/until"
import { testCluster } from "@gc/node/testing"
import { TestNodes } from "@gc/testkit"
import { Effect, Latch, Layer, Schema, Stream } from "effect"
import { stripTypeScriptTypes } from "node:module"
import { runInNewContext } from "node:vm"
import { codeOf } from "./support/snippets.ts"

describe("a copy of a table that follows the guide to channels", () => {
  const Row = Schema.Struct({ id: Schema.String, version: Schema.Int })
  type Row = typeof Row.Type
  const tea = (version: number): Row => ({ id: "tea", version })

  /** Runs the guide's block for one API, whose `apply` returns a `Result`. */
  const makeCopy = <Result>(language: "js" | "typescript") => {
    const code = codeOf("docs/guides/channels.md", language).find((one) => one.includes("apply"))
    assert(code !== undefined, "the guide has no function called apply")
    const copy: unknown = runInNewContext(`${stripTypeScriptTypes(code)};({ apply, rows })`, { Effect })
    return copy as { apply: (row: Row) => Result; rows: Map<string, Row> }
  }

  it("keeps a reloaded row when missed has overtaken older messages", async () => {
    await using net = await testCluster(["a", "b"])
    const { a, b } = net.nodes
    const { apply, rows } = makeCopy<void>("js")
    const seen: Array<number> = []
    const note = (row: Row) => {
      seen.push(row.version)
      apply(row)
    }
    const reader = Latch.makeUnsafe()
    const incoming = b.channel<Row>("prices")
    const reading = (async () => {
      for await (const { message } of incoming) {
        await Effect.runPromise(reader.await)
        note(message)
      }
    })()
    b.on("missed", () => note(tea(3)))

    const prices = a.channel<Row>("prices")
    for (const version of [1, 2]) await net.run(prices.broadcast(tea(version)))
    await net.advance("100 millis")
    net.partition(["a"], ["b"])
    await net.run(prices.broadcast(tea(3)))
    await net.advance("100 millis")
    net.cut("a", "b")
    net.heal()
    await net.advance("10 seconds")
    reader.openUnsafe()
    await net.run(Promise.all([incoming.close(), reading]))

    assert.deepStrictEqual(seen, [3, 1, 2])
    assert.strictEqual(rows.get("tea")?.version, 3)
  })

  it.effect("keeps a reloaded row when messageGaps has overtaken older messages", () =>
    Effect.gen(function* () {
      class Prices extends Channel.Service<Prices>()("Prices", { name: "prices", schema: Row }) {}
      const { network, nodes, run } = yield* TestNodes.make(["a", "b"])
      const { apply, rows } = makeCopy<Effect.Effect<void>>("typescript")
      const seen: Array<number> = []
      const note = (row: Row) => Effect.map(apply(row), () => seen.push(row.version))
      const reader = yield* Latch.make()
      const ReaderLive = Prices.layerHandler(({ message }) => reader.whenOpen(note(message)))
      yield* nodes.b.build(Layer.provide(ReaderLive, Prices.layer))
      yield* Effect.forkScoped(Stream.runForEach(nodes.b.cluster.messageGaps, () => note(tea(3))))

      const prices = yield* Effect.provide(Prices, yield* nodes.a.build(Prices.layer))
      const send = (version: number) => run(Effect.andThen(prices.broadcast(tea(version)), Effect.sleep("100 millis")))
      yield* Effect.forEach([1, 2], send)
      yield* network.partition([["a"], ["b"]])
      yield* send(3)
      yield* network.cut("a", "b")
      yield* network.heal
      yield* run(Effect.sleep("10 seconds"))
      yield* reader.open
      yield* run(Effect.sleep("1 second"))

      assert.deepStrictEqual(seen, [3, 1, 2])
      assert.strictEqual(rows.get("tea")?.version, 3)
    })
  )

  it.effect("keeps a message that arrived while a slow reload was reading an older row", () =>
    Effect.gen(function* () {
      const plain = makeCopy<void>("js")
      const effect = makeCopy<Effect.Effect<void>>("typescript")
      for (const row of [0, 2, 1].map(tea)) {
        plain.apply(row)
        yield* effect.apply(row)
      }
      assert.deepStrictEqual([plain.rows.get("tea"), effect.rows.get("tea")], [tea(2), tea(2)])
    })
  )
})

describe("the page of the recipe for server-sent events", () => {
  /** Runs the page's script. Its requests and timers wait in lists, until the test answers or fires them. */
  const openPage = () => {
    const [html = ""] = codeOf("docs/recipes/server-sent-events.md", "html")
    const requests: Array<(response: Response | Promise<Response>) => void> = []
    const timers: Array<() => void> = []
    const sources: Array<Source> = []
    class Source extends EventTarget {
      onmessage?: (event: { data: string }) => void
      onerror?: () => void
      isClosed = false
      constructor() {
        super()
        sources.push(this)
      }
      close() {
        this.isClosed = true
      }
    }
    const timeouts: Array<AbortController> = []
    const timeout = () => {
      const controller = new AbortController()
      timeouts.push(controller)
      return controller.signal
    }
    const messages = runInNewContext(`${html.replaceAll(/<\/?script.*>/g, "")};messages`, {
      AbortSignal: { timeout },
      EventSource: Source,
      fetch: (_: string, { signal }: RequestInit = {}) =>
        new Promise((resolve, reject) => {
          requests.push(resolve)
          signal?.addEventListener("abort", reject)
        }),
      setTimeout: (callback: () => void) => timers.push(callback)
    }) as Map<string, unknown>
    return {
      requests,
      sources,
      timeouts,
      timers,
      reload: () => sources.at(-1)?.dispatchEvent(new Event("reload")),
      receive: (id: string) => sources.at(-1)?.onmessage?.({ data: JSON.stringify({ id }) }),
      ids: () => [...messages.keys()].toSorted()
    }
  }
  const history = (...ids: ReadonlyArray<string>) => Response.json(ids.map((id) => ({ id })))

  it("keeps the messages that arrive during a reload, and shows none twice", async () => {
    const page = openPage()
    page.reload()
    page.receive("b")
    page.receive("c")
    page.requests[0]?.(history("a", "b"))
    await eventually(() => page.ids().includes("a"))
    assert.deepStrictEqual(page.ids(), ["a", "b", "c"])
  })

  it("keeps the newer history if an earlier reload finishes last", async () => {
    const page = openPage()
    page.reload()
    page.reload()
    page.requests[1]?.(history("b", "c"))
    await eventually(() => page.ids().includes("c"))
    page.requests[0]?.(history("a", "b"))
    await eventually(() => page.ids().includes("a"))
    assert.deepStrictEqual(page.ids(), ["a", "b", "c"])
  })

  it("opens a new stream when the old one fails, and reloads through it", async () => {
    const page = openPage()
    page.sources[0]?.onerror?.()
    page.timers[0]?.()
    assert.deepStrictEqual(
      page.sources.map(({ isClosed }) => isClosed),
      [true, false]
    )
    page.reload()
    page.requests[0]?.(history("a"))
    await eventually(() => page.ids().includes("a"))
  })

  it("reloads again if a request hangs", async () => {
    const page = openPage()
    page.reload()
    page.timeouts[0]?.abort()
    await eventually(() => page.timers.length > 0)
    page.timers[0]?.()
    page.requests[1]?.(history("a"))
    await eventually(() => page.ids().includes("a"))
  })

  it.each([
    ["a network error", () => Promise.reject(new TypeError("Failed to fetch"))],
    ["an error page", () => new Response("<h1>Bad Gateway</h1>", { status: 502 })],
    ["an error in JSON", () => Response.json({ message: "no database" }, { status: 500 })],
    ["an error whose body is an array", () => Response.json([{ id: "no database" }], { status: 500 })]
  ])("reloads again after %s", async (_, failure) => {
    const page = openPage()
    page.reload()
    page.requests[0]?.(failure())
    await eventually(() => page.timers.length > 0)
    page.timers[0]?.()
    page.requests[1]?.(history("a"))
    await eventually(() => page.ids().includes("a"))
  })
})
