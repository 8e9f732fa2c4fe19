/** What happens to the parts of a message that JSON would lose, such as a `Set` or `NaN`. */
import type { Access, Warn } from "./clusterOfServers.ts"
import type { SocketDetails } from "./socketDetails.ts"
import type { Screen } from "./wire.ts"

/** A client may have chosen the keys of a path, so a text only shows this many characters of it. */
const maxPathLength = 200

const textOf = (path: ReadonlyArray<string | number>): string => path.join(".").slice(0, maxPathLength)

/** Says that JSON would lose a part of a value. */
export class Lossy extends TypeError {}

/** Throws for such a part in the arguments of `serverSideEmit`, or in a reply. Their paths start with `data.packet`. */
export const refuseLosses =
  (lossOf: Access["lossOf"]): Screen =>
  (value, hasToJson, path) => {
    const why = lossOf(value, hasToJson)
    if (why === undefined) return undefined
    const at = path.length > 2 ? ` (at ${textOf(path.slice(2))})` : ""
    throw new Lossy(`cannot send the value to other servers: JSON ${why}${at}; convert it to a plain JSON value`)
  }

/** Leaves such a part out of the `data` of these sockets, with a warning. Its path starts with `data.sockets.INDEX.data`. */
export const omitLosses =
  (lossOf: Access["lossOf"], sockets: ReadonlyArray<SocketDetails>, warn: Warn): Screen =>
  (value, hasToJson, path) => {
    const why = path[3] === "data" ? lossOf(value, hasToJson) : undefined
    if (why === undefined) return undefined
    const text =
      `fetchSockets on other servers will return the socket ${sockets[path[2] as number]?.id} without ` +
      `${textOf(path.slice(3))}, because JSON ${why}; keep plain JSON values in socket.data`
    warn("lossy data", text)
    return { instead: path.length === 4 ? {} : undefined }
  }
