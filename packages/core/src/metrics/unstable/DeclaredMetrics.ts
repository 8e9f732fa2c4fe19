/**
 * Lists the metrics that a node may come to have, for exporters that need to know them in advance. Only gc's own packages may use this
 * module.
 *
 * @since 0.2.0
 */
import { type Declared, declared } from "../internal/metricNode.ts"

/**
 * Returns the counters and gauges of all modules that have been loaded.
 *
 * @category getters
 * @since 0.2.0
 */
export const list = (): ReadonlyArray<Declared> => [...declared.values()]
