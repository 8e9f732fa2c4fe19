/** Follows the manual's advice on lost messages, with the code from its pages. A mistake there would only show as stale data. */
import { assert, describe, it } from "@effect/vitest"
import { eventually } from "@gc/harness/until"
import { runInNewContext } from "node:vm"
import { codeOf } from "@gc/harness/markdown"

describe("the page of the recipe for server-sent events", () => {
  /** Runs the page's script. Its requests wait in a list until the test answers them, and its timers wait for `advance`. */
  const openPage = () => {
    const [html = ""] = codeOf("docs/recipes/server-sent-events.md", "html")
    const requests: Array<(response: Response | Promise<Response>) => void> = []
    const timers = new Set<{ readonly at: number; readonly callback: () => void }>()
    let now = 0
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
      setTimeout: (callback: () => void, delay: number) => {
        const timer = { at: now + delay, callback }
        timers.add(timer)
        return timer
      },
      clearTimeout: (timer: never) => timers.delete(timer)
    }) as Map<string, unknown>
    const advance = (seconds: number) => {
      for (let second = 0; second < seconds; second++) {
        now += 1_000
        for (const timer of timers) if (timer.at <= now && timers.delete(timer)) timer.callback()
      }
    }
    return {
      advance,
      requests,
      sources,
      timeouts,
      /** Whether a timer is waiting beside the watchdog. */
      willRetry: () => timers.size > 1,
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
    page.advance(1)
    assert.deepStrictEqual(
      page.sources.map(({ isClosed }) => isClosed),
      [true, false]
    )
    page.reload()
    page.requests[0]?.(history("a"))
    await eventually(() => page.ids().includes("a"))
  })

  it("keeps a stream whose heartbeats are stuck behind its messages", () => {
    const page = openPage()
    for (const id of ["a", "b", "c"]) {
      page.advance(10)
      page.receive(id)
    }
    assert.lengthOf(page.sources, 1)
  })

  it("keeps opening new streams while none of them answers", () => {
    const page = openPage()
    page.advance(40)
    assert.deepStrictEqual(
      page.sources.map(({ isClosed }) => isClosed),
      [true, true, false]
    )
  })

  it("reloads again if a request hangs", async () => {
    const page = openPage()
    page.reload()
    page.timeouts[0]?.abort()
    await eventually(page.willRetry)
    page.advance(1)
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
    await eventually(page.willRetry)
    page.advance(1)
    page.requests[1]?.(history("a"))
    await eventually(() => page.ids().includes("a"))
  })
})
