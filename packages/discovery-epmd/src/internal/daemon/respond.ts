import { encodeAlive, encodePort, type Request } from "../codec.ts"
import type { Table } from "./table.ts"

/** The client that sent a request. */
interface Client {
  readonly handle: number
  /** Whether it runs on this host. Only such clients may register, list connections, and stop the daemon. */
  readonly isLocal: boolean
}

/** A response, with what happens to the connection. */
interface Response {
  readonly bytes: Buffer
  /** `keep`: the connection stays open and idle. `stop`: the daemon stops. */
  readonly next: "close" | "keep" | "stop"
  /** The name that was registered, which lasts as long as the connection. */
  readonly name?: string
}

const close = (bytes: Buffer): Response => ({ bytes, next: "close" })

/**
 * Responds like Erlang's epmd without `-relaxed_command_check`. Returns `undefined` for requests on which that closes
 * the connection without a response.
 */
export const respond = (
  table: Table,
  port: number,
  request: Request,
  { handle, isLocal }: Client
): Response | undefined => {
  switch (request._tag) {
    case "Names":
      return close(table.names(port))
    case "PortPlease2":
      return close(encodePort(table.find(request.name)))
    case "Alive2": {
      if (!isLocal) return undefined
      const { entry } = request
      const creation = table.register(entry, handle)
      const bytes = encodeAlive(entry.highest, creation)
      return creation === undefined ? { bytes, next: "keep" } : { bytes, next: "keep", name: entry.name }
    }
    case "Dump":
      return isLocal ? close(table.dump(port)) : undefined
    case "Kill": {
      if (!isLocal) return undefined
      return table.size > 0 ? close(Buffer.from("NO")) : { bytes: Buffer.from("OK"), next: "stop" }
    }
    case "Stop":
      return undefined
  }
}
