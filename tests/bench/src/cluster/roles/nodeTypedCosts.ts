/** A process with two nodes of `@gc/node`, which calls a procedure whose answer has 110 records. */
import { procedure } from "@gc/node"
import * as z from "zod"
import { documents } from "../../calls/overheads/roles/documents.ts"
import { startNodePair } from "./nodePair.ts"
import { type Batch, calling, serveTurns } from "./turns.ts"

const calls = 64

const makeBatches = async () => {
  const { receiver, sender } = await startNodePair()
  const batchOf = (name: string, line: z.ZodType): Batch => {
    const output = z.object({ id: z.int(), text: z.string(), lines: z.array(line) })
    const Order = procedure(name, { input: z.int(), output })
    receiver.serve(Order, () => documents.records)
    return calling(calls, () => sender.call(Order, 7))
  }
  receiver.serve("untyped", () => documents.records)
  const line = z.object({ sku: z.string(), title: z.string(), cents: z.int() })
  return {
    untyped: calling(calls, () => sender.call("untyped", 7)),
    listed: batchOf("listed", line.extend({ isGift: z.boolean() })),
    stripped: batchOf("stripped", line),
    renamed: batchOf(
      "renamed",
      line.transform(({ cents, sku, title }) => ({ sku, title, price: cents }))
    )
  }
}

const batches = makeBatches()

export type Kind = keyof Awaited<typeof batches>

serveTurns(async (kind: Kind) => (await batches)[kind])
