/** The name of this transport, in errors and metrics. @internal */
export const transportName = "ws"

/** The subprotocol that each request must ask for. @internal */
export const subprotocol = "gc.1"

/** The application protocol in TLS (ALPN), because a WebSocket begins with HTTP. @internal */
export const alpn = "http/1.1"

/**
 * The maximum length of a WebSocket message, in bytes. Messages are just pieces of gc's byte stream, so one may contain
 * many frames, and a long frame takes several. Keeping them short limits the memory that an unauthenticated peer can
 * use, and shows that a peer is alive while a long frame arrives.
 *
 * @internal
 */
export const maxMessage = 16_384
