/**
 * Looks up host names without delaying the app's own lookups, and prepares addresses for messages.
 * Only gc's own packages may use this module.
 *
 * @since 0.4.0
 */
export { listenAddressOf, lookUpHost } from "../internal/lookUpHost.ts"
export { hideCredentials } from "../../protocol/wire/credentials.ts"
