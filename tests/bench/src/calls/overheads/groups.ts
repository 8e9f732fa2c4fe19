/** Reaches the list of corrections in the source of `@gc/effect-cluster`, which the package doesn't export. */

/** A way to build the layers. */
export interface Variant {
  readonly name: string
  /** The groups of corrections that it leaves out. */
  readonly without: ReadonlyArray<string>
  /** Whether its link isn't encrypted. */
  readonly isPlain?: boolean
}

/** The calls of one turn. */
export interface Kind {
  readonly variant: Variant
  readonly place: "local" | "remote"
}

export const importGroups = async (): Promise<Record<string, ReadonlyArray<unknown>>> => {
  const file = new URL("internal/corrections/groups.ts", import.meta.resolve("@gc/effect-cluster"))
  return (await import(file.href)).groups
}
