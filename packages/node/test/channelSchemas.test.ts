import { describe, expect, it } from "vitest"
import * as z from "zod"
import { simulate } from "./support/simulated.ts"

const payment = z.object({ id: z.number() })

describe("a channel with a schema", () => {
  it.each([
    ["synchronous", payment],
    ["asynchronous", payment.refine(async () => true)]
  ])("refuses to send a message that its %s schema rejects", async (_, schema) => {
    const net = await simulate(["a", "b"])
    const { a, b } = net.nodes
    const received: Array<unknown> = []
    b.channel("payments").on("message", ({ message }) => received.push(message))
    const payments = a.channel("payments", { schema })
    const refusal = { code: "EncodeFailed", message: expect.stringContaining("does not match the schema: id") }
    await expect(net.run(payments.send(b.self.name, { id: "1" } as never))).rejects.toMatchObject(refusal)
    await expect(net.run(payments.broadcast({ id: "1" } as never))).rejects.toMatchObject(refusal)
    await net.run(payments.send(b.self.name, { id: 2 }))
    await net.advance("1 second")
    expect(received).toEqual([{ id: 2 }])
  })

  it("keeps the order of messages whose checks end in another order", async () => {
    const net = await simulate(["a", "b"])
    const { a, b } = net.nodes
    const received: Array<unknown> = []
    b.channel("jobs").on("message", ({ message }) => received.push(message))
    const checks: Array<() => void> = []
    // Only odd numbers are checked asynchronously, and 3 is invalid.
    const validate = (value: unknown) => {
      const result = value === 3 ? { issues: [{ message: "no" }] } : { value }
      if ((value as number) % 2 === 0) return result
      return new Promise<typeof result>((resolve) => checks.push(() => resolve(result)))
    }
    const jobs = a.channel<unknown>("jobs", { schema: { "~standard": { validate } } })
    const sends = [0, 1, 2, 3, 4, 5].map((job) => (job === 2 ? jobs.broadcast(job) : jobs.send(b.self.name, job)))
    const outcomes = Promise.allSettled(sends)
    for (const finish of checks.toReversed()) {
      finish()
      await net.advance(10)
    }
    expect((await net.run(outcomes)).map(({ status }) => status).indexOf("rejected")).toBe(3)
    expect(received).toEqual([0, 1, 2, 4, 5])
  })

  it("stops waiting for a check when the signal aborts, and sends nothing", async () => {
    const net = await simulate(["a"])
    const { a } = net.nodes
    const jobs = a.channel<unknown>("jobs", { schema: { "~standard": { validate: () => new Promise(() => {}) } } })
    const controller = new AbortController()
    const sending = jobs.send(a.self.name, 1, { signal: controller.signal })
    controller.abort(new Error("enough"))
    await expect(sending).rejects.toThrow("enough")
  })
})
