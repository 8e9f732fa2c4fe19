/** Checks what the type signatures accept and reject. */
import type {
  AnyPlugin,
  Cluster,
  Channel,
  ListPlugin,
  Presence,
  Publication,
  TransformingChannel,
  TransformingPresence
} from "@gc/node"
import { describe, expectTypeOf, it } from "vitest"
import * as z from "zod"

describe("a function that is generic in its zod schema", () => {
  it("can send and publish what the schema produces", () => {
    const announce = <S extends z.ZodType>(cluster: Cluster, schema: S, value: z.infer<S>) =>
      cluster.channel("news", { schema }).broadcast(value)
    const show = async <S extends z.ZodType>(
      cluster: Cluster,
      schema: S,
      value: z.infer<S>
    ): Promise<Publication<z.infer<S>>> => (await cluster.presence("users", { schema })).publish("7", value)
    expectTypeOf(announce).returns.resolves.toEqualTypeOf<ReadonlyArray<string>>()
    expectTypeOf(show<z.ZodString>).returns.resolves.toEqualTypeOf<Publication<string>>()
  })

  it("returns a channel that only accepts the input of a transforming schema", () => {
    const open = <S extends z.ZodType>(cluster: Cluster, schema: S) => cluster.channel("news", { schema })
    const numbers = (cluster: Cluster) => open(cluster, z.string().transform(Number))
    expectTypeOf<Parameters<ReturnType<typeof numbers>["broadcast"]>[0]>().toEqualTypeOf<string>()
  })
})

describe("the return types of channel() and presence()", () => {
  it("have an input type of their own only if a second type argument names it", () => {
    type Opened = ReturnType<typeof open>
    const open = (cluster: Cluster) => ({
      channel: cluster.channel<number>,
      presence: cluster.presence<number>,
      parsingChannel: cluster.channel<number, string>,
      parsingPresence: cluster.presence<number, string>
    })
    expectTypeOf<ReturnType<Opened["channel"]>>().toEqualTypeOf<Channel<number>>()
    expectTypeOf<ReturnType<Opened["presence"]>>().resolves.toEqualTypeOf<Presence<number>>()
    expectTypeOf<ReturnType<Opened["parsingChannel"]>>().toEqualTypeOf<TransformingChannel<string, number>>()
    expectTypeOf<ReturnType<Opened["parsingPresence"]>>().resolves.toEqualTypeOf<TransformingPresence<string, number>>()
  })
})

describe("the type of schedule()", () => {
  it("accepts options without lastRun, also through a wrapper, and rejects a misspelt one", () => {
    const wrap =
      (cluster: Cluster): Cluster["schedule"] =>
      (name, options, run) =>
        cluster.schedule(name, options, run)
    const use = (cluster: Cluster) => {
      // @ts-expect-error The option is called lastRun.
      cluster.schedule("report", { cron: "@daily", lastrun: () => null }, () => {})
      return wrap(cluster)("report", { cron: "@daily" }, () => {})
    }
    expectTypeOf(use).returns.toHaveProperty("end")
  })
})

describe("AnyPlugin", () => {
  it("includes a ListPlugin", () => {
    expectTypeOf<ListPlugin<{ readonly url: string }>>().toExtend<AnyPlugin>()
  })
})
