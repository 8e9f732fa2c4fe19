/** The part of a socket.io server that closes it. */
export interface ClosingServer {
  close(onClosed?: (error?: Error) => void): Promise<void> | undefined
  readonly engine?: object
}

/** The engine with which each server was closed. Attaching a server again gives it a new one. */
const closedEngines = new WeakMap<ClosingServer, object | undefined>()

export const isClosed = (server: ClosingServer): boolean =>
  closedEngines.has(server) && closedEngines.get(server) === server.engine

/**
 * Makes `server.close()` call `onClose` once it has disconnected its clients, and finish only after the promise that
 * `unfinished` returns, if any.
 *
 * An adapter's own `close` can't do this. socket.io only calls it from version 4.7.5 on, skips the namespaces that it has
 * forgotten, and would keep accepting clients while it waits.
 */
export const followClose = (
  server: ClosingServer,
  onClose: () => void,
  unfinished: () => Promise<void> | undefined
): void => {
  const close = server.close.bind(server)
  server.close = (onClosed) => {
    closedEngines.set(server, server.engine)
    let finished: Promise<void> | undefined
    try {
      const closed = close((...outcome) => {
        finished = unfinished()?.then(() => onClosed?.(...outcome))
        if (finished === undefined) onClosed?.(...outcome)
      })
      return closed?.then(() => finished)
    } finally {
      onClose()
    }
  }
}
