import * as OwnEntries from "@gc/core/unstable/OwnEntries"
import { printable } from "./output.ts"

/** The entries of the app, followed by its version and a summary of gc's own entries, such as `(app 2.0, 117 names, 1 presence)`. */
export const metadataText = (metadata: Readonly<Record<string, string>>, appVersion?: string): string => {
  const { counts, entries } = OwnEntries.summarise(metadata)
  const facts = appVersion === undefined ? counts : [`app ${printable(appVersion)}`, ...counts]
  const summary = facts.length === 0 ? [] : [`(${facts.join(", ")})`]
  return [...entries.map(([key, value]) => `${key}=${printable(value)}`), ...summary].join(" ")
}
