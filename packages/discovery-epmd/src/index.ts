export * from "./Epmd.ts"
export * as Client from "./Client.ts"
export * as Daemon from "./Daemon.ts"

/**
 * Lists the names that are registered on a host, for `gcluster try`. That command may only find this package inside `@gc/node`, where
 * it has no other entry point.
 *
 * @internal
 */
export { names as unstableNames } from "./internal/client.ts"
