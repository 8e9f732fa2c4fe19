/**
 * Splits a stream of bytes into frames. You only need it if you are writing a transport that doesn't run over sockets.
 *
 * @since 0.1.0
 */
export type { Frame } from "../protocol/wire/frames.ts"
export { type EmptyFrame, FrameDecoder, type TooLarge } from "../protocol/wire/frameDecoder.ts"
