/** Streams single tokens over `node:http`, with a connection for each stream. */
import { serveTurns } from "../../../cluster/roles/turns.ts"
import { serveJsonLines } from "./jsonLines.ts"
import { type Crowd, tokenBatch, tokensOf } from "./tokens.ts"

const read = serveJsonLines((stream) => tokensOf(Number(stream)))

serveTurns(async (crowd: Crowd) => tokenBatch(crowd, (stream, onToken) => read(String(stream), onToken)))
