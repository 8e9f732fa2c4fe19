import type { HandlerContext } from "@gc/node"
import { deepStrictEqual } from "node:assert"
import { describe, expect, it } from "vitest"
import { hang, simulate } from "./support/simulated.ts"

const wrappers: Record<string, (context: HandlerContext) => Pick<HandlerContext, "signal">> = {
  "a spread": (context) => ({ ...context, user: "ada" }),
  "a rest pattern": ({ from: _from, ...rest }) => rest,
  "Object.create": (context) => Object.create(context),
  "a proxy": (context) => new Proxy(context, {})
}

describe("the context of a handler", () => {
  it.each(Object.entries(wrappers))("keeps its signal through %s", async (_, wrap) => {
    const net = await simulate(["a"])
    let signal: AbortSignal | undefined
    net.nodes.a.serve("report", (_message, context) => {
      signal = wrap(context).signal
      return hang()
    })
    net.nodes.a.call("report", null, { timeout: "2s" }).catch(() => {})
    await net.advance("1 second")
    expect(signal?.aborted).toBe(false)
    await net.advance("2 seconds")
    expect(signal?.aborted).toBe(true)
  })

  it.each<[string, (context: HandlerContext) => object]>([
    ["itself", (context) => context],
    ["a copy", (context) => ({ ...context })]
  ])("arrives without its signal if the handler returns %s", async (_, answer) => {
    const { a } = (await simulate(["a"])).nodes
    a.serve("who", (_message, context) => answer(context))
    expect(await a.call("who", null, { headers: { user: "7" } })).toEqual({ from: "node@a", headers: { user: "7" } })
  })

  it("leaves nothing internal in a copy", async () => {
    const { a } = (await simulate(["a"])).nodes
    a.serve("keys", (_, context) => Reflect.ownKeys({ ...context }).map(String))
    expect(await a.call("keys")).toEqual(["from", "headers", "signal"])
  })

  it.each<[Record<string, string> | undefined]>([[undefined], [{ tenant: "7" }]])(
    "has its headers in a plain object that can be passed to fetch, with %o",
    async (headers) => {
      const { a } = (await simulate(["a"])).nodes
      a.serve("read", (_, context) => {
        deepStrictEqual(context.headers, headers ?? {})
        return [...new Headers(context.headers)]
      })
      expect(await a.call("read", null, { headers })).toEqual(Object.entries(headers ?? {}))
    }
  )
})
