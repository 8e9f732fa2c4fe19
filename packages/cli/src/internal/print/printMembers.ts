import * as Address from "@gc/core/Address"
import type { Member } from "@gc/core/Member"
import { aligned, widthsOf } from "../columns.ts"
import { metadataText } from "../metadataText.ts"
import { paint, printable } from "../output.ts"

const sinceOf = ({ generation }: Member): string => new Date(generation).toISOString().replace(/\.\d+Z$/, "Z")

/** A member as an object of `--json`. */
export const recordOfMember = (member: Member): Readonly<Record<string, unknown>> => ({
  node: member.name,
  state: member.state,
  addresses: member.addresses.map(Address.format),
  instance: member.instance,
  generation: member.generation,
  since: sinceOf(member),
  metadata: member.metadata,
  ...(member.appVersion !== undefined && { appVersion: member.appVersion })
})

const titles = ["NODE", "STATE", "ADDRESSES", "INSTANCE", "UP SINCE", "METADATA"] as const

const stateColours = {
  alive: paint.green,
  stopping: paint.dim,
  suspect: paint.yellow,
  unreachable: paint.yellow
} as const

/** The maximum width of all cells except the last, in characters. `--json` prints the whole values. */
const maxWidth = 64

const cut = (text: string, width: number): string => (text.length > width ? `${text.slice(0, width - 1)}…` : text)

const cells = (member: Member): ReadonlyArray<string> => [
  cut(printable(member.name), maxWidth),
  member.state,
  cut(member.addresses.map(Address.format).join(" "), maxWidth),
  member.instance.slice(0, 8),
  sinceOf(member),
  metadataText(member.metadata, member.appVersion)
]

/** The members as a table, sorted by name. Metadata is cut at `columns`, the width of the terminal, which is 0 if it is unknown. */
export const tableOf = (members: ReadonlyArray<Member>, columns = 0): ReadonlyArray<string> => {
  const rows = members.toSorted((one, other) => (one.name < other.name ? -1 : 1))
  const texts = [titles, ...rows.map(cells)]
  const before = widthsOf(texts)
    .slice(0, -1)
    .reduce((sum, width) => sum + width + 2, 0)
  const rest = columns === 0 ? Infinity : Math.max(titles[5].length, columns - before)
  return aligned(texts, (cell, row, column) => {
    const member = rows[row - 1]
    if (member === undefined) return paint.dim(cell)
    if (column === 1) return stateColours[member.state](cell)
    return column === titles.length - 1 ? cut(cell, rest) : cell
  })
}
