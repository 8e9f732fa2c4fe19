/**
 * The commands of `gcluster try`: typed lines that begin with a slash. Lines from a pipe are never commands.
 */
import * as Address from "@gc/core/Address"
import type { Service } from "@gc/core/Cluster"
import type { Member } from "@gc/core/Member"
import * as Duration from "effect/Duration"
import * as Effect from "effect/Effect"
import { aligned } from "../columns.ts"
import { recordOfMember } from "../print/printMembers.ts"
import { note, paint, print, printable, printJson } from "../output.ts"

const help = `/who    lists the members, with their state, uptime and address
/help   shows this list
//...   sends a line that starts with a single "/"
Anything else that you type is sent to all other nodes. Press Ctrl-C or Ctrl-D to leave.`

const colours = { alive: paint.green, stopping: paint.dim, suspect: paint.yellow, unreachable: paint.yellow } as const

/** The uptime in whole seconds: `2m 5s`. */
const sinceStart = ({ generation }: Member, now: number): string =>
  Duration.format(Duration.seconds(Math.max(1, Math.round((now - generation) / 1_000))))

const memberLines = (members: ReadonlyArray<Member>, now: number): ReadonlyArray<string> => {
  const rows = members.map((member) => [
    member.name,
    member.state,
    `for ${sinceStart(member, now)}`,
    `${member.addresses.map(Address.format).join(" ")}${member.self ? "  (you)" : ""}`
  ])
  return aligned(rows, (cell, row, column) => {
    if (column === 0) return paint.bold(cell)
    return column === 1 ? colours[(members[row] as Member).state](cell) : cell
  })
}

const who = (cluster: Service, json: boolean): Effect.Effect<void> =>
  Effect.flatMap(cluster.members, (members) =>
    json
      ? Effect.forEach(members, (member) => printJson(recordOfMember(member)), { discard: true })
      : Effect.forEach(memberLines(members, Date.now()), print, { discard: true })
  )

/** Executes a command. Returns the text to send if the line is not a command. */
export const execute = (cluster: Service, line: string, json: boolean): Effect.Effect<string | undefined> => {
  if (!line.startsWith("/")) return Effect.succeed(line)
  if (line.startsWith("//")) return Effect.succeed(line.slice(1))
  const [command = ""] = line.trimEnd().split(" ", 1)
  if (command === "/who") return Effect.as(who(cluster, json), undefined)
  if (command === "/help") return Effect.as(note(help), undefined)
  return Effect.as(
    note(
      `unknown command ${printable(command)}; the commands are /who and /help. To send this line as a message, ` +
        "start it with two slashes."
    ),
    undefined
  )
}
