import type { OwnEntry, Registry, RegistryClient } from "@gc/core/Discovery"
import * as Effect from "effect/Effect"
import * as Exit from "effect/Exit"
import * as Scope from "effect/Scope"

/** Turns a registry into the client that the lease checks of `discoverySuite` use. It opens at the first announcement. */
export const registryClient = (
  open: (self: OwnEntry) => Effect.Effect<Registry<unknown>, unknown, Scope.Scope>
): RegistryClient => {
  const scope = Scope.makeUnsafe()
  let registry: Registry<unknown>
  return {
    announce: async (self, { signal }) => {
      registry ??= await Effect.runPromise(Scope.provide(open(self), scope), { signal })
      return Effect.runPromise(registry.announce(self), { signal })
    },
    withdraw: (self, { signal }) => Effect.runPromise(registry.withdraw(self), { signal }),
    list: (cluster, { limit, signal }) => Effect.runPromise(registry.list(cluster, limit), { signal }),
    close: () => Effect.runPromise(Scope.close(scope, Exit.void))
  }
}
