import { procedure } from "@gc/node"
import { setImmediate } from "node:timers/promises"
import { describe, expect, it, onTestFinished, vi } from "vitest"
import * as z from "zod"
import * as z3 from "zod/v3"
import { simulate } from "./support/simulated.ts"

const ask = (): Promise<boolean> => Promise.reject(new Error("the database is down"))

describe("a schema of zod whose promise rejects", () => {
  it.each([
    ["a refinement", z.object({ user: z.string().refine(ask) })],
    ["two refinements", z.object({ user: z.string().refine(ask).refine(ask) })],
    ["superRefine", z.object({ user: z.string() }).superRefine(async () => void (await ask()))],
    ["a transformation", z.object({ user: z.string().transform(ask).optional() })],
    ["a lazy part", z.lazy(() => z.object({ user: z.custom(ask) }))],
    ["a refinement of zod 3", z3.object({ user: z3.string().refine(ask) })],
    ["a transformation of zod 3", z3.object({ user: z3.string().transform(ask) })]
  ])("only fails that call or message, with %s", async (_, given) => {
    const onUnhandled = vi.fn<() => void>()
    process.on("unhandledRejection", onUnhandled)
    onTestFinished(() => void process.off("unhandledRejection", onUnhandled))
    const net = await simulate(["a", "b"])
    const { a, b } = net.nodes
    const [schema, message] = [given as z.ZodType, { user: "ada" }]
    b.serve(procedure("order", { input: schema, output: z.void() }), () => {})
    await expect(net.run(a.call("order", message))).rejects.toMatchObject({ code: "InputInvalid" })
    await expect(a.channel("orders", { schema }).broadcast(message)).rejects.toThrow("the database is down")
    expect(() => a.topics("orders", { schema }).publish("all", message)).toThrow("must be synchronous")
    await setImmediate()
    expect(onUnhandled).not.toHaveBeenCalled()
  })
})
