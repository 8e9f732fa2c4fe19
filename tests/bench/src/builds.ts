/** The builds of gc that processes run: the one of this checkout and, with `--against`, the one of another. */
import { join } from "node:path"
import { fileURLToPath } from "node:url"
import type { RunContext } from "./section.ts"

/** The folder with gc as published, and with its rivals. */
export const rivals = fileURLToPath(new URL("../rivals/", import.meta.url))

/** The folder with the other build. Its other imports come from the folder of the rivals. */
export const other = join(rivals, "node_modules", ".gc-old")

/** A subject, with the build of gc that it runs. */
export interface Built {
  readonly name: string
  /** Whether it runs the build of `--against`. */
  readonly old?: true
  /** The name that its program knows. Default: `name`. */
  readonly variant?: string
}

/** The folder whose node_modules contains the build of a subject. */
export const homeOf = ({ old }: Pick<Built, "old">): string => (old ? other : rivals)

/** The module to load before a program, so that it imports the build of its subject. */
export const hooksOf = (subject: Built): string => {
  const hooks = new URL("links/hooks.ts", import.meta.url)
  hooks.searchParams.set("home", homeOf(subject))
  return hooks.href
}

/** The name of a subject that runs the other build. */
export const oldName = (name: string): string => `old ${name}`

/**
 * The subjects to measure: those named by `--contestants`, or all. With `--against`, each subject of gc is followed by the same one
 * with the other build, and others take part only if they are named.
 */
export const chosenOf = <One extends Built>(
  all: ReadonlyArray<One>,
  { against, subjects }: Pick<RunContext, "against" | "subjects">,
  isGc: (one: One) => boolean
): ReadonlyArray<One> =>
  all
    .filter((one) => subjects?.includes(one.name) ?? (against === undefined || isGc(one)))
    .flatMap((one) =>
      against !== undefined && isGc(one)
        ? [one, { ...one, name: oldName(one.name), variant: one.name, old: true as const }]
        : [one]
    )
