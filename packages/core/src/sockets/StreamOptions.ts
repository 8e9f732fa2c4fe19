/**
 * The types of the options that all socket-based transports share.
 *
 * @since 0.1.0
 */
export type { Advertise } from "./internal/hostOptions.ts"
export type { StreamOptions } from "./internal/options.ts"
export type { TlsFiles, TlsMaterial } from "./internal/tlsModes.ts"
