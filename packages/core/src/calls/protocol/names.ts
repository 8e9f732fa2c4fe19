/** The metadata entries by which a node announces the names that it serves (GC/1 section 11). */
import type { EntryKind } from "../../protocol/wire/ownKeys.ts"

/** Matches the value by which a server announces its calls: a digit, optionally followed by a space and more. */
export const serverValue: RegExp = /^\d(?: |$)/

const aName = { value: serverValue, one: "name", many: "names" }

export const procedureEntry: EntryKind = { key: "call.", ...aName }

export const groupEntry: EntryKind = { key: "rpc.", ...aName }

/** A node only publishes this if its names don't all fit into its metadata. The key is also the built-in call that lists them. */
export const listEntry: EntryKind = { key: "gc.names", value: serverValue, many: "names", isOverflow: true }

export const listName: string = listEntry.key

export const callEntries: ReadonlyArray<EntryKind> = [procedureEntry, groupEntry, listEntry]
