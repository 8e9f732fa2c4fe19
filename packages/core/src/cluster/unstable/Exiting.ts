/**
 * Lets packages act when a process stops, or exits without leaving the cluster. Only gc's own packages
 * may use this module.
 *
 * @since 0.2.0
 */
import type { Service } from "../Cluster.ts"
import { handles } from "../internal/nodeHandle.ts"

export { signalExitListeners } from "../../os/internal/signalExit.ts"
export { expectExit } from "../../os/internal/expectedExit.ts"
export { IsStopping } from "../internal/stopping.ts"

/**
 * Runs `action` when the process exits without leaving, just before the node tells its members. Whatever it sends or
 * publishes synchronously still reaches them.
 */
export const beforeGoodbye = ({ self }: Service, action: () => void): void =>
  void handles.get(self)?.atExit.first.add(action)
