/**
 * Lets a process exit while gc still has sockets and timers open. Only gc's own packages may use this module.
 *
 * @since 0.5.0
 */
export * from "../internal/keepAlive.ts"
