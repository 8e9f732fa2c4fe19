/** A process with two nodes of `@gc/node`, which calls a procedure whose answer has 110 records. */
import { procedure } from "@gc/node"
import type * as Zod from "zod"
import { documents } from "../../calls/overheads/roles/documents.ts"
import { startNodePair } from "./nodePair.ts"
import { type Batch, serveTurns } from "./turns.ts"

/** What the schema does with the records, and where zod is, which the folder of an older release lacks. */
export interface Kind {
  readonly use: "listed" | "stripped" | "renamed"
  readonly zod: string
}

const [callers, calls] = [8, 8]

const batchesOf = async (zod: string): Promise<Record<Kind["use"], Batch>> => {
  const z = (await import(zod)) as typeof Zod
  const { receiver, sender } = await startNodePair()
  const batchOf = (name: string, line: Zod.ZodType): Batch => {
    const output = z.object({ id: z.int(), text: z.string(), lines: z.array(line) })
    const Order = procedure(name, { input: z.int(), output })
    receiver.serve(Order, () => documents.records)
    const caller = async (): Promise<void> => {
      for (let made = 0; made < calls; made++) await sender.call(Order, made)
    }
    return [callers * calls, () => Promise.all(Array.from({ length: callers }, caller))]
  }
  const line = z.object({ sku: z.string(), title: z.string(), cents: z.int() })
  return {
    listed: batchOf("listed", line.extend({ isGift: z.boolean() })),
    stripped: batchOf("stripped", line),
    renamed: batchOf(
      "renamed",
      line.transform(({ cents, sku, title }) => ({ sku, title, price: cents }))
    )
  }
}

let batches: ReturnType<typeof batchesOf> | undefined

serveTurns(async ({ use, zod }: Kind) => (await (batches ??= batchesOf(zod)))[use])
