import { collectGarbage } from "@gc/harness/survivors"
import { createReadStream } from "node:fs"
import { Readable } from "node:stream"
import { describe, expect, it, onTestFinished, vi } from "vitest"
import { simulate } from "./support/simulated.ts"

const start = async () => {
  const net = await simulate(["a", "b"])
  return { ...net.nodes, net }
}

describe("the stream that a handler returns", () => {
  it.each(["stream", "call"])(
    "causes no uncaught exception if it fails before anyone reads it, after %s()",
    async (method) => {
      const { a, b, net } = await start()
      const uncaught = vi.fn<(error: Error) => void>()
      process.on("uncaughtExceptionMonitor", uncaught)
      onTestFinished(() => void process.off("uncaughtExceptionMonitor", uncaught))
      const closed = new Promise<void>((resolve) => {
        uncaught.mockImplementation(() => resolve())
        b.serve("download", async (_, { signal }) => {
          await net.advance("2 seconds")
          const options = method === "call" ? {} : { signal }
          return createReadStream(`${import.meta.filename}.missing`, options).on("close", resolve)
        })
      })
      const reading = method === "call" ? a.call("download") : a.stream("download", null, { timeout: "1s" }).next()
      await expect(net.run(reading)).rejects.toMatchObject({ code: method === "call" ? "unsendable" : "timeout" })
      await net.advance("2 seconds")
      await closed
      expect(uncaught).not.toHaveBeenCalled()
    }
  )

  it("is cancelled when the caller leaves its loop, even if it is a web stream that is waiting for data", async () => {
    const { a, b, net } = await start()
    const cancel = vi.fn<() => void>()
    b.serve("quiet", () => new ReadableStream({ start: (controller) => controller.enqueue(1), cancel }))
    for await (const item of a.stream("quiet")) if (item === 1) break
    await net.advance("1 second")
    expect(cancel).toHaveBeenCalledOnce()
  })

  it("runs the finally block of a waiting generator that passes its signal on", async () => {
    const { a, b, net } = await start()
    let hasEnded = false
    b.serve("news", async function* (_, { signal }) {
      try {
        yield "subscribed"
        yield* await b.topics("news").subscribe("sport", { signal })
      } finally {
        hasEnded = true
      }
    })
    for await (const item of a.stream("news")) if (item === "subscribed") break
    await net.advance("1 second")
    expect(hasEnded).toBe(true)
  })

  it("ends once the caller has dropped its iterator, but not while the caller holds it", async () => {
    const { a, b, net } = await start()
    const ended: Array<string> = []
    b.serve("endless", async function* (name: string) {
      try {
        for (;;) yield name
      } finally {
        ended.push(name)
      }
    })
    const held = a.stream("endless", "held")
    await held.next()
    await (() => a.stream("endless", "dropped").next())()
    await vi.waitFor(
      async () => {
        collectGarbage()
        await net.advance(10)
        expect(ended).toEqual(["dropped"])
      },
      { timeout: 20_000 }
    )
    expect(await held.next()).toEqual({ done: false, value: "held" })
    await held.return()
  })
})

describe("call()", () => {
  const rows = [{ id: 1 }]
  const iterable = { [Symbol.asyncIterator]: () => Readable.from(rows)[Symbol.asyncIterator]() }
  class Page {
    async next(): Promise<null> {
      return null
    }
    [Symbol.asyncIterator](): AsyncIterator<unknown> {
      return iterable[Symbol.asyncIterator]()
    }
  }

  it.each<[string, object]>([
    ["a method named next", Object.assign(new Page(), { rows })],
    ["a cursor named next", { ...iterable, rows, next: "c2" }],
    ["a field named pipe", { ...iterable, rows, pipe: "sales" }],
    ["toJSON", { ...iterable, next: async (): Promise<null> => null, toJSON: () => ({ rows }) }]
  ])("delivers an async-iterable result as plain JSON if it has %s", async (_, page) => {
    const { a, b } = await start()
    b.serve("list", () => page)
    expect(await a.call("list")).toEqual(JSON.parse(JSON.stringify(page)))
  })

  it.each(["return", "close"])("refuses a cursor with fields, next() and %s(), and ends it", async (method) => {
    const { a, b } = await start()
    const end = vi.fn<() => Promise<object>>(async () => ({ done: true }))
    const next = async () => ({ done: false, value: 1 })
    b.on("handlerError", () => {})
    b.serve("list", () => ({
      password: "secret",
      next,
      [method]: end,
      [Symbol.asyncIterator]: () => ({ next, return: end })
    }))
    await expect(a.call("list")).rejects.toMatchObject({ code: "unsendable" })
    expect(end).toHaveBeenCalledOnce()
  })
})
