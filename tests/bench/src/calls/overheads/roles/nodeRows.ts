/** Streams rows between two nodes of `@gc/node`. */
import { startNodePair } from "../../../cluster/roles/nodePair.ts"
import { serveTurns } from "../../../cluster/roles/turns.ts"
import { rowsOf, rowsPerStream, type Shape } from "./documents.ts"

const started = startNodePair().then(({ receiver, sender }) => {
  receiver.serve("rows", rowsOf)
  return sender
})

const read = async (shape: Shape): Promise<void> => {
  for await (const _ of (await started).stream("rows", shape));
}

serveTurns(async (shape: Shape) => [rowsPerStream, () => read(shape)])
