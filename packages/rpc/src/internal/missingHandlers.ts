import { logSafely } from "@gc/core/unstable/Safeguards"
import * as Effect from "effect/Effect"
import type * as Rpc from "effect/rpc/Rpc"
import type * as RpcGroup from "effect/rpc/RpcGroup"

/** Warns if RPCs have no handler. Only the type checker would notice that otherwise, and Node.js runs TypeScript without it. */
export const warnOfMissingHandlers = <Rpcs extends Rpc.Any>(group: RpcGroup.RpcGroup<Rpcs>): Effect.Effect<void> =>
  Effect.flatMap(Effect.context<never>(), ({ mapUnsafe }) => {
    const tags = [...group.requests.values()].filter(({ key }) => !mapUnsafe.has(key)).map(({ _tag }) => _tag)
    if (tags.length === 0) return Effect.void
    return logSafely(
      "Warn",
      `calls to ${tags.join(", ")} will fail, because layerServer has no handlers for them; provide those with Layer.provide(group.toLayer({ … }))`
    )
  })
