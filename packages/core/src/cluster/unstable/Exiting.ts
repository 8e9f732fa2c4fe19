/**
 * Lets packages act when a process stops, or exits without leaving the cluster. Only gc's own packages
 * may use this module.
 *
 * @since 0.2.0
 */
import * as Effect from "effect/Effect"
import { channels } from "../../protocol/wire/ownChannels.ts"
import type { Service } from "../Cluster.ts"
import { handles } from "../internal/nodeHandle.ts"

export { signalExitListeners } from "../../os/internal/signalExit.ts"
export { expectExit } from "../../os/internal/expectedExit.ts"
export { IsStopping } from "../internal/stopping.ts"

/**
 * Runs `action` when the node begins to leave, or when the process exits without leaving. Whatever it sends or publishes
 * synchronously still reaches the members. Returns a function that removes it.
 */
export const beforeGoodbye = ({ self }: Service, action: () => void): (() => void) => {
  const handle = handles.get(self)
  const effect = Effect.sync(action)
  handle?.beforeLeave.add(effect)
  handle?.atExit.first.add(action)
  return () => {
    handle?.beforeLeave.delete(effect)
    handle?.atExit.first.delete(action)
  }
}

/** Starts the calls that are waiting during a break. Servers do that as they stop, so only handlers that stop before their server need this. */
export const startWaitingCalls = ({ self }: Service): void =>
  handles.get(self)?.mailboxes.finishChannel(channels.requests)
