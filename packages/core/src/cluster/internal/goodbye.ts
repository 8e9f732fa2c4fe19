/** Lets other packages act when a node leaves, or when its process exits without leaving. */
import * as Effect from "effect/Effect"
import { channels } from "../../protocol/wire/ownChannels.ts"
import type { Service } from "./service.ts"

/**
 * Runs `action` when the node begins to leave, or when the process exits without leaving. Whatever it sends or publishes
 * synchronously still reaches the members. Returns a function that removes it.
 */
export const beforeGoodbye = (cluster: Service, action: () => void): (() => void) => {
  const handle = cluster.unstableHandle()
  const effect = Effect.sync(action)
  handle.beforeLeave.add(effect)
  handle.atExit.first.add(action)
  return () => {
    handle.beforeLeave.delete(effect)
    handle.atExit.first.delete(action)
  }
}

/** Starts the calls that are waiting during a break. Servers do that as they stop, so only handlers that stop before their server need this. */
export const startWaitingCalls = (cluster: Service): void =>
  cluster.unstableHandle().mailboxes.finishChannel(channels.requests)
