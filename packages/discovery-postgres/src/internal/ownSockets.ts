import type { SqlClient } from "effect/sql/SqlClient"
import type { Socket } from "node:net"

/** The open sockets of each client that gc has created. The driver has no way to replace a connection. */
export const ownSockets: WeakMap<SqlClient, ReadonlySet<Socket>> = new WeakMap()

/** Makes a client of gc's open a new connection for its next statement. A client that belongs to the app is left alone. */
export const reconnect = (sql: SqlClient): void => {
  for (const socket of ownSockets.get(sql) ?? []) socket.destroy()
}
