/**
 * Limits the number of unauthenticated connections, and chooses which one to close when a new one arrives. Use it if
 * you are writing a transport that performs a handshake of its own before it hands a connection to gc.
 *
 * @since 0.1.0
 */
export { makesRoom, type Unproven, UnprovenConnections, type UnprovenLimits } from "../protocol/handshake/unproven.ts"
