/**
 * The parts that the layers of all features share. Only gc's own packages may use this module.
 *
 * @since 0.2.0
 */
export { afterDiscovery, serviceClass } from "../internal/layers.ts"
