/** Keeps `GC_CLUSTER`, which overrides every configuration of a process, from merging two of its clusters into one. */
import * as Effect from "effect/Effect"
import type * as Scope from "effect/Scope"
import type { ConfigurationError } from "../../errors/ConfigurationError.ts"
import { show } from "../../options/internal/optionValues.ts"
import type { Configuration } from "../Configuration.ts"
import { valuesInvalid } from "./problems.ts"

/** A cluster whose name comes from the variable. `own` is the name in its configuration, or else that from the variable. */
interface Naming {
  readonly cluster: string
  readonly own: unknown
}

/** The key is a symbol, so that it isn't public, but survives if the app copies a configuration to change it. */
const key = Symbol("naming")

/** The namings of the nodes that are running or starting. */
const running = new Set<Naming>()

/** Notes that the variable has set the name of a cluster, in place of `own` if the configuration has one. */
export const noteRenamed = (configuration: Configuration, own: unknown): Configuration => {
  const { cluster } = configuration.options
  return Object.assign(configuration, { [key]: { cluster, own: own ?? cluster } satisfies Naming })
}

/** Fails if the variable has given this name to another cluster of the process, and otherwise holds it until the scope closes. */
export const claimName = (
  configuration: Configuration & { readonly [key]?: Naming }
): Effect.Effect<void, ConfigurationError, Scope.Scope> =>
  Effect.suspend(() => {
    const given = configuration[key]
    if (given?.cluster !== configuration.options.cluster) return Effect.void
    const other = [...running].find(({ cluster, own }) => cluster === given.cluster && own !== given.own)
    if (other !== undefined) {
      const expected = `no value, because it would merge this process's clusters ${show(other.own)} and ${show(given.own)}; unset it, or join the second cluster with { environment: false } or Cluster.make`
      return Effect.fail(
        valuesInvalid(configuration.source, [{ key: "GC_CLUSTER", value: show(given.cluster), expected }])
      )
    }
    const naming = { ...given }
    running.add(naming)
    return Effect.addFinalizer(() => Effect.sync(() => running.delete(naming)))
  }).pipe(Effect.uninterruptible)
