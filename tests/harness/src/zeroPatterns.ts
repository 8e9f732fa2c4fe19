/** An IPv6 address for each of the 256 ways in which some of its eight groups can be zero. */

/** Two spellings of one IPv6 address. */
export interface Spellings {
  /** All eight groups, in upper case and with leading zeros. */
  readonly full: string
  /** The spelling of RFC 5952 section 4. */
  readonly canonical: string
}

/** The groups that aren't zero. Some begin or end with zeros, and the sixth makes four of the addresses IPv4-mapped. */
const others = [0xfd00, 0x1, 0xa0, 0xb00, 0xc0de, 0xffff, 0x10, 0x5]

/** Replaces the longest run of two or more zero groups with `::`, or the first of several equally long ones. */
const shorten = (groups: ReadonlyArray<string>): string => {
  for (let length = 8; length >= 2; length--) {
    for (let start = 0; start + length <= 8; start++) {
      if (groups.slice(start, start + length).every((group) => group === "0"))
        return `${groups.slice(0, start).join(":")}::${groups.slice(start + length).join(":")}`
    }
  }
  return groups.join(":")
}

export const zeroPatterns: ReadonlyArray<Spellings> = Array.from({ length: 256 }, (_, pattern) => {
  const groups = others.map((group, index) => ((pattern >> index) & 1 ? group.toString(16) : "0"))
  return { full: groups.map((group) => group.padStart(4, "0").toUpperCase()).join(":"), canonical: shorten(groups) }
})
