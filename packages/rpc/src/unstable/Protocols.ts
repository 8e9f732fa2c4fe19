/** The client protocols on which `@gc/effect-cluster` calls its runners. Only gc's own packages may use this module. */
export { makeProtocols } from "../internal/clientProtocol.ts"
