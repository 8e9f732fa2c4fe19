/** The epmd client and server of this package by themselves, for gc's own tests. They can change in any release. */
export * as Client from "../internal/client.ts"
export * as Daemon from "../internal/daemon/serve.ts"
export type { EpmdError } from "../EpmdError.ts"
