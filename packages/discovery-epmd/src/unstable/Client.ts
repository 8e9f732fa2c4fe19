/**
 * The client for epmd's protocol. Only gc's own tests may use this module.
 *
 * @since 0.5.0
 */
export * from "../internal/client.ts"
