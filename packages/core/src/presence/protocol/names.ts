import type { EntryKind } from "../../protocol/wire/ownKeys.ts"

/** The version of the message format. Members that publish a different version are ignored. */
const format = 1

const maxSession = 2 ** 32 - 2

export const presenceEntry: EntryKind = { key: "presence.", value: /^\d \d+$/, one: "presence", many: "presences" }

export const isPresenceName = (name: unknown): name is string => typeof name === "string" && /^[\w.-]{1,55}$/.test(name)

/** Returns the metadata key with which a member announces that it has opened this presence. */
export const metadataKeyOf = (name: string): string => presenceEntry.key + name

/** Turns a random 32-bit integer into a session number, which identifies one opening of a presence and is never 0. */
export const sessionFor = (random: number): number => (random % maxSession) + 1

/** Returns the metadata value that announces an open presence: the format version and the session number. */
export const announce = (session: number): string => `${format} ${session}`

/**
 * Parses the session number from a presence's metadata value. Returns `undefined` if it is missing or in another
 * format.
 */
export const announcedSession = (value: string | undefined): number | undefined => {
  const session = Number(value?.split(" ")[1])
  return session >= 1 && session <= maxSession && value === announce(Math.floor(session)) ? session : undefined
}
