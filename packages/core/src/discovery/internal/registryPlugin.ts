import * as Duration from "effect/Duration"
import * as Effect from "effect/Effect"
import * as Fiber from "effect/Fiber"
import type { RegistryPlugin } from "./pluginTypes.ts"
import type { Registry, RegistryOptions } from "./registryTypes.ts"
import { withdrawTimeout } from "./announcer.ts"
import { pluginCalls } from "./pluginCalls.ts"
import { withTimeout } from "./poll.ts"
import type { RegistrySettings } from "./registryPluginOptions.ts"

const operations = {
  names: ["announce", "withdraw", "list"],
  expected: "the functions announce, withdraw and list; if the plugin only reads a list, give it announces: false"
}

/** Turns the promises of a plugin into effects. Whatever they throw or however long they take, only the operation fails. */
export const registryOf = (plugin: RegistryPlugin, settings: RegistrySettings): RegistryOptions<unknown> => {
  const { interval, lease, timeout, ...own } = settings
  const calls = pluginCalls({ ...own, lease: Math.ceil(Duration.toMillis(lease)) })
  const { call } = calls

  const open = Effect.gen(function* () {
    const client = yield* calls.open((given) => plugin.open(given), operations)
    // Each announcement runs in its own fiber, which a stopping node waits for. If we aborted it, the request could
    // still arrive after the withdrawal, and list the node again.
    let announcing: Fiber.Fiber<unknown, unknown> | undefined
    const awaitAnnouncement = Effect.suspend(() =>
      announcing === undefined
        ? Effect.void
        : Effect.andThen(
            Effect.timeoutOption(Fiber.await(announcing), withdrawTimeout / 2),
            Fiber.interrupt(announcing)
          )
    )
    const registry: Registry<unknown> = {
      announce: (self) =>
        Effect.uninterruptibleMask((restore) => {
          const announce = withTimeout(
            call((signal) => client.announce(self, { signal })),
            Duration.toMillis(timeout)
          )
          return Effect.flatMap(Effect.forkDetach(restore(announce)), (fiber) => {
            announcing = fiber
            return restore(Fiber.join(fiber))
          })
        }),
      withdraw: (self) =>
        Effect.andThen(
          awaitAnnouncement,
          call((signal) => client.withdraw(self, { signal }))
        ),
      list: (cluster, limit) => call((signal) => client.list(cluster, { signal, limit }))
    }
    return registry
  })
  return { name: plugin.key, interval, lease, timeout, open: () => open }
}
