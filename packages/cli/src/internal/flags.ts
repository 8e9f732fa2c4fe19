/** The flags that several commands share. */
import * as Flag from "effect/cli/Flag"

/** The configuration file. `placeOf` reads it. */
export const config = Flag.File("config").pipe(
  Flag.withAlias("c"),
  Flag.withDescription("The configuration file to use. Default: GC_CONFIG, or gc.json in the working directory"),
  Flag.optional
)

export const json = Flag.Boolean("json").pipe(
  Flag.withDescription("Print JSON instead of text, one object per line"),
  Flag.withoutNegation,
  Flag.withDefault(false)
)
