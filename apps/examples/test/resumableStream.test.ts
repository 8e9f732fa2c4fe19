/** Tests the rarer cases of src/pubsub/resumable-stream.mjs. tests/manual runs it with Next.js and the AI SDK. */
import { type Cluster, join } from "@gc/node"
import { afterAll, beforeAll, describe, expect, it, vi } from "vitest"
import { createResumableStreamContext } from "../src/pubsub/resumable-stream.mjs"

const startNode = (seeds: ReadonlyArray<string>): Promise<Cluster> =>
  join(
    {
      cluster: "shop",
      cookie: `hex:${"5a".repeat(32)}`,
      transport: { tcp: { host: "127.0.0.1", port: 0 } },
      discovery: { static: { nodes: seeds } }
    },
    { environment: false, signals: false, log: () => {} }
  )

const nodes: Array<Cluster> = []
const registries: Array<unknown> = []

beforeAll(async () => {
  nodes.push(await startNode([]))
  nodes.push(await startNode(nodes[0]!.self.addresses))
  for (const node of nodes) {
    await node.awaitMembers(2)
    registries.push(await node.registry("resumable-streams"))
  }
})

afterAll(async () => {
  Reflect.deleteProperty(globalThis, "resumableStreams")
  await Promise.all(nodes.map((node) => node.leave()))
})

/** Starts a stream on one node, which the other then resumes. `work` is the promise for which the first has to wait. */
const generate = async (options = {}) => {
  const id = crypto.randomUUID()
  const { readable, writable } = new TransformStream<string, string>()
  const work = Promise.withResolvers<unknown>()
  const context = createResumableStreamContext({ waitUntil: work.resolve, ...options })
  Object.assign(globalThis, { resumableStreams: registries[0] })
  const own: ReadableStream<string> = await context.createNewResumableStream(id, () => readable)
  Object.assign(globalThis, { resumableStreams: registries[1] })
  const resume = (): Promise<ReadableStream<string>> => context.resumeExistingStream(id)
  return { model: writable.getWriter(), own, resume, work: work.promise }
}

const textOf = async (stream: ReadableStream<string>): Promise<string> => (await Array.fromAsync(stream)).join("")

describe("the replacement for resumable-stream", () => {
  it("finds a stream before its first chunk, and returns nothing once it has ended", async () => {
    const { model, own, resume, work } = await generate()
    const resumed = await resume()
    await model.write("one\n\n")
    await model.close()
    expect([await textOf(own), await textOf(resumed)]).toEqual(["one\n\n", "one\n\n"])
    await work
    expect(await resume()).toBeUndefined()
  })

  it("works with null as waitUntil, and then logs the failure of a stream", async () => {
    using logged = vi.spyOn(console, "error").mockImplementation(() => {})
    const { model, own, resume } = await generate({ waitUntil: null })
    const resumed = await resume()
    const failure = new Error("the model is overloaded")
    await model.abort(failure)
    for (const stream of [own, resumed]) await expect(textOf(stream)).rejects.toThrow("overloaded")
    await expect.poll(() => logged.mock.calls).toEqual([[failure]])
  })

  it("fails its readers and the work if the model's stream fails", async () => {
    const { model, own, resume, work } = await generate()
    await model.write("one")
    const resumed = await resume()
    const outcomes = Promise.allSettled([textOf(own), work, textOf(resumed)])
    await model.abort(new Error("the model has failed"))
    expect(await outcomes).toMatchObject([{ status: "rejected" }, { status: "rejected" }, { status: "rejected" }])
  })

  it("finishes its work although a client doesn't read", async () => {
    const { model, resume, work } = await generate()
    const resumed = await resume()
    const chunks = Array.from({ length: 2_000 }, (_, index) => String(index).padEnd(5_000))
    for (const chunk of chunks) await model.write(chunk)
    await model.close()
    await work
    expect((await textOf(resumed)) === chunks.join("")).toBe(true)
  })

  it("carries on for the other readers if one cancels", async () => {
    const { model, resume, work } = await generate()
    const [cancelled, kept] = [await resume(), await resume()]
    await cancelled.cancel()
    await model.write("one")
    await model.close()
    await work
    expect(await textOf(kept)).toBe("one")
  })
})
