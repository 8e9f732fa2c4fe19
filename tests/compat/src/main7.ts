/** The seventh program: what 0.4.0 added. surface7.ts and generic7.ts are for the compiler alone. */
import * as Cause from "effect/Cause"
import * as Effect from "effect/Effect"
import * as References from "effect/References"
import type * as Scope from "effect/Scope"
import { faults7 } from "./faults7.ts"
import { topics7 } from "./topics7.ts"
import { typos7 } from "./typos7.ts"

const parts: Record<string, Effect.Effect<void, unknown, Scope.Scope>> = { topics7, typos7, faults7 }

for (const [name, part] of Object.entries(parts)) {
  await Effect.runPromise(
    Effect.scoped(part).pipe(
      Effect.timeout("5 minutes"),
      Effect.tapCause((cause) => Effect.sync(() => console.error(`${name} failed`, Cause.pretty(cause)))),
      Effect.provideService(References.MinimumLogLevel, "Fatal")
    )
  ).catch(() => process.exit(1))
}
console.log("compat ok")
