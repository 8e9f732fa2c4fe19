/** What `@gc/effect-cluster` needs to call and serve its runners. Only gc's own packages may use this module. */
export { makeProtocols } from "../internal/clientProtocol.ts"
export { AlreadyLogged } from "../internal/defects.ts"
