import type { Configuration } from "@gc/core/Configuration"
import * as Discovery from "@gc/core/Discovery"
import * as Cause from "effect/Cause"
import * as Context from "effect/Context"
import * as Effect from "effect/Effect"
import * as Exit from "effect/Exit"
import * as Layer from "effect/Layer"
import type * as Scope from "effect/Scope"
import * as Stream from "effect/Stream"
import { messageOf } from "../failure.ts"
import { note } from "../output.ts"

/** Stands in for a discovery that cannot be created, so that the live page shows the reason too. */
const failing = (source: string, cause: unknown): Discovery.Source => {
  const error =
    cause instanceof Discovery.DiscoveryError
      ? cause
      : new Discovery.DiscoveryError({ source, reason: new Discovery.LookupFailed({ detail: messageOf(cause) }) })
  return Discovery.make({ name: source, looks: () => Stream.succeed(Discovery.unknown(error)) })
}

/** Merges the discoveries of a configuration. If one cannot be created, it prints the reason on stderr. */
export const discoveriesOf = ({ discoveries }: Configuration): Effect.Effect<Discovery.Source, never, Scope.Scope> =>
  Effect.map(
    Effect.forEach(discoveries, ({ key, layer }) =>
      Effect.flatMap(Effect.exit(Layer.build(layer)), (exit) =>
        Exit.isSuccess(exit)
          ? Effect.succeed(Context.get(exit.value, Discovery.Discovery))
          : Effect.as(
              note(`discovery ${key}: ${messageOf(Cause.squash(exit.cause))}`),
              failing(key, Cause.squash(exit.cause))
            )
      )
    ),
    (sources) => Discovery.merge(...sources)
  )
