/** The part of a socket.io server that closes it. */
export interface ClosingServer {
  close(onClosed?: (error?: Error) => void): Promise<void> | undefined
  /** Every way of attaching a server ends in this method. */
  bind(engine: object): unknown
  readonly _nsps: ReadonlyMap<string, { readonly adapter: { readonly open?: () => void } }>
}

interface CloseListener {
  /** Called once `close()` has disconnected the clients. */
  readonly onClose: () => void
  /** Called when a closed server is attached again. */
  readonly onReopen: () => void
  /** Returns what `close()` has to wait for at its end, if anything. */
  readonly unfinished: () => Promise<void> | undefined
}

const closedServers = new WeakSet<ClosingServer>()

export const isClosed = (server: ClosingServer): boolean => closedServers.has(server)

/**
 * Tells a listener when a server closes, and lets it delay the end of `close()`.
 *
 * An adapter's own `close` can't do this. socket.io only calls it from version 4.7.5 on, skips the namespaces that it has
 * forgotten, and would keep accepting clients while it waits.
 */
export const followClose = (server: ClosingServer, { onClose, onReopen, unfinished }: CloseListener): void => {
  const bind = server.bind.bind(server)
  server.bind = (engine) => {
    if (closedServers.delete(server)) onReopen()
    return bind(engine)
  }
  const close = server.close.bind(server)
  server.close = (onClosed) => {
    closedServers.add(server)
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
