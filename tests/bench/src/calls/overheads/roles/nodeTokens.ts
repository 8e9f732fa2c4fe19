/** Streams single tokens between two nodes of `@gc/node`. */
import { startNodePair } from "../../../cluster/roles/nodePair.ts"
import { serveTurns } from "../../../cluster/roles/turns.ts"
import { type Crowd, tokenBatch, tokensOf } from "./tokens.ts"

const started = startNodePair().then(({ receiver, sender }) => {
  receiver.serve("tokens", tokensOf)
  return sender
})

serveTurns(async (crowd: Crowd) => {
  const sender = await started
  return tokenBatch(crowd, async (stream, onToken) => {
    for await (const _ of sender.stream("tokens", stream)) onToken()
  })
})
