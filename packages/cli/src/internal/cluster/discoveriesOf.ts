import type { Configuration } from "@gc/core/Configuration"
import * as Discovery from "@gc/core/Discovery"
import * as Cause from "effect/Cause"
import * as Context from "effect/Context"
import * as Effect from "effect/Effect"
import * as Exit from "effect/Exit"
import * as Layer from "effect/Layer"
import type * as Scope from "effect/Scope"
import { messageOf } from "../failure.ts"
import { note } from "../output.ts"

/** Merges the discoveries of a configuration. Those that cannot be created are ignored, with the reason on stderr. */
export const discoveriesOf = ({ discoveries }: Configuration): Effect.Effect<Discovery.Source, never, Scope.Scope> =>
  Effect.map(
    Effect.forEach(discoveries, ({ key, layer }) =>
      Effect.flatMap(Effect.exit(Layer.build(layer)), (exit) =>
        Exit.isSuccess(exit)
          ? Effect.succeed(Context.get(exit.value, Discovery.Discovery))
          : Effect.as(note(`discovery ${key}: ${messageOf(Cause.squash(exit.cause))}`), Discovery.empty)
      )
    ),
    (sources) => Discovery.merge(...sources)
  )
