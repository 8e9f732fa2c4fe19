/** Streams rows over `node:http`. */
import { serveTurns } from "../../../cluster/roles/turns.ts"
import { rowsOf, rowsPerStream, type Shape } from "./documents.ts"
import { serveJsonLines } from "./jsonLines.ts"

const read = serveJsonLines((shape) => rowsOf(shape as Shape))

serveTurns(async (shape: Shape) => [rowsPerStream, () => read(shape)])
