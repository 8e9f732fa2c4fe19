/**
 * Fills `<!-- help: gcluster COMMAND -->` with the output of its `--help`, as Markdown. Every command needs a region. The
 * flags that the observing commands share are listed only once, in `<!-- connection-flags -->`.
 */
import { execFile } from "node:child_process"
import { join } from "node:path"
import { promisify } from "node:util"
import { root } from "../bootstrap.mjs"
import { wrap } from "../options-text.mjs"
import { asSentence, code, fill, requireRegions, table } from "./regions.mjs"

/** The sections of a command's help by their titles, without their indentation. */
const helpOf = async (command) => {
  const args = [join(root, "packages/cli/src/bin.ts"), ...command.split(" ").slice(1), "--help"]
  const { stdout } = await promisify(execFile)(process.execPath, args, { env: { ...process.env, NO_COLOR: "1" } })
  return Object.fromEntries(
    [...stdout.matchAll(/^([A-Z][A-Z ]+)\n((?: {2}.*\n|\n)+)/gm)].map(([, title, text]) => [
      title,
      text.replace(/^ {2}/gm, "").trim()
    ])
  )
}

/** The name and the description in each line of a section. */
const entriesOf = (section) => section?.split("\n").map((line) => line.split(/ {2,}/)) ?? []

/** The help of a command and of all commands below it. */
const helpsFrom = async (command) => {
  const help = await helpOf(command)
  const helps = [[command, help]]
  for (const [name] of entriesOf(help.SUBCOMMANDS)) helps.push(...(await helpsFrom(`${command} ${name}`)))
  return helps
}

const tableOf = (title, entries, format = code) =>
  entries.length === 0
    ? undefined
    : table(
        [title, "Description"],
        entries.map(([name, description]) => [format(name), asSentence(description)])
      )

/** Whether a flag is `--via`, or one of those that only apply together with it. */
const isConnectionFlag = ([name, description]) =>
  name.startsWith("--via ") || description.includes("when you use --via")

const markdownOf = (command, help) => {
  const flags = entriesOf(help.FLAGS)
  const ownFlags = flags.filter((flag) => !isConnectionFlag(flag))
  const link = (name) => `[${code(name)}](#${command.replaceAll(" ", "-")}-${name})`
  return [
    `\`\`\`text\n${help.USAGE}\n\`\`\``,
    wrap(help.DESCRIPTION).join("\n"),
    tableOf("Command", entriesOf(help.SUBCOMMANDS), link),
    // The name of an argument is followed by its type.
    tableOf("Argument", entriesOf(help.ARGUMENTS), (name) => code(name.split(" ")[0])),
    tableOf("Flag", ownFlags),
    ownFlags.length < flags.length
      ? "It also accepts [`--via` and the other flags for choosing a node](#choosing-the-cluster)."
      : undefined,
    tableOf("Flag of every command", entriesOf(help["GLOBAL FLAGS"]), (name) => code(name.replace(/<.*>/, "choice"))),
    help.EXAMPLES && `\`\`\`sh\n${help.EXAMPLES}\n\`\`\``
  ]
    .filter((part) => part !== undefined)
    .join("\n\n")
}

export const withHelp = async (page) => {
  const helps = new Map(await helpsFrom("gcluster"))
  requireRegions(page, "help", [...helps.keys()])
  return fill(page, {
    "connection-flags": () => tableOf("Flag", entriesOf(helps.get("gcluster members").FLAGS).filter(isConnectionFlag)),
    help: (command) => {
      if (!helps.has(command)) throw new Error(`there is no command ${command}`)
      return markdownOf(command, helps.get(command))
    }
  })
}
