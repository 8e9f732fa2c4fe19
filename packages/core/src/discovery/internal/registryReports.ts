import * as Context from "effect/Context"

/** What a registry tells its node, beside its lookups. `source` is the name of the registry's source. */
export interface RegistryReports {
  /** `millis` is the time for which the lookups may still list a node that has crashed. */
  readonly onLease: (source: string, millis: number) => void
  /** Called after each attempt to list the node. `problem` is `undefined` if it has succeeded. */
  readonly onAnnounced: (source: string, problem: string | undefined) => void
}

/** A node provides this to its discovery. Outside a node, nobody listens. */
export const RegistryReports: Context.Reference<RegistryReports> = Context.Reference("@gc/core/RegistryReports", {
  defaultValue: (): RegistryReports => ({ onLease: () => {}, onAnnounced: () => {} })
})
