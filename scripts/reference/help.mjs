/**
 * Fills `<!-- help: gcluster COMMAND -->` with the output of its `--help`, as Markdown. Every command needs a region. The
 * examples are left to `--help`, and shared flags are listed only once, in `<!-- common-flags -->` and `<!-- connection-flags -->`.
 */
import { execFile } from "node:child_process"
import { join } from "node:path"
import { promisify } from "node:util"
import { root } from "../shared/bootstrap.mjs"
import { wrap } from "../generate/options-text.mjs"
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

const isCommonFlag = ([name]) => /^--(?:config|json)\b/.test(name)

/** The table of `--config` and `--json`, with the commands that lack each. */
const commonFlagsOf = (helps) => {
  const commands = [...helps].filter(([, help]) => help.SUBCOMMANDS === undefined)
  const flags = entriesOf(helps.get("gcluster members").FLAGS).filter(isCommonFlag)
  const lacking = (flag) =>
    commands
      .filter(([, help]) => !entriesOf(help.FLAGS).some(([name]) => name === flag))
      .map(([command]) => code(command.replace("gcluster ", "")))
  return table(
    ["Flag", "Description", "Not for"],
    flags.map(([name, description]) => [code(name), asSentence(description), lacking(name).join(", ")])
  )
}

const markdownOf = (command, help) => {
  const ownFlags = entriesOf(help.FLAGS).filter((flag) => !isConnectionFlag(flag) && !isCommonFlag(flag))
  const link = (name) => `[${code(name)}](#${command.replaceAll(" ", "-")}-${name})`
  return [
    // Without arguments, the usage would only repeat the heading.
    help.ARGUMENTS && `\`\`\`text\n${help.USAGE}\n\`\`\``,
    wrap(help.DESCRIPTION).join("\n"),
    tableOf("Command", entriesOf(help.SUBCOMMANDS), link),
    // The name of an argument is followed by its type.
    tableOf("Argument", entriesOf(help.ARGUMENTS), (name) => code(name.split(" ")[0])),
    tableOf("Flag", ownFlags),
    tableOf("Flag of every command", entriesOf(help["GLOBAL FLAGS"]), (name) => code(name.replace(/<.*>/, "choice")))
  ]
    .filter((part) => part !== undefined)
    .join("\n\n")
}

export const withHelp = async (page) => {
  const helps = new Map(await helpsFrom("gcluster"))
  requireRegions(page, "help", [...helps.keys()])
  return fill(page, {
    "common-flags": () => commonFlagsOf(helps),
    "connection-flags": () => tableOf("Flag", entriesOf(helps.get("gcluster members").FLAGS).filter(isConnectionFlag)),
    help: (command) => {
      if (!helps.has(command)) throw new Error(`there is no command ${command}`)
      return markdownOf(command, helps.get(command))
    }
  })
}
