/** Command lines of programs: options, `--help`, and one line for a wrong option, with exit code 2. */
import { parseArgs, type ParseArgsConfig, type ParseArgsOptionsConfig } from "node:util"

/** An error of the user: the message says which option is wrong, and what is expected. */
export class WrongOption extends Error {}

/** A parsed command line. */
export type Parsed<Options> =
  | { readonly _tag: "Run"; readonly options: Options }
  | { readonly _tag: "Help" }
  | { readonly _tag: "Wrong"; readonly message: string }

type Values<Flags extends ParseArgsOptionsConfig> = ReturnType<typeof parseArgs<{ readonly options: Flags }>>["values"]

const isWrongOption = (error: unknown): error is Error =>
  error instanceof WrongOption ||
  (error instanceof Error && "code" in error && String(error.code).startsWith("ERR_PARSE_ARGS_"))

/** Makes the parser of a program's command lines. `read` converts the values of the flags, and throws `WrongOption`. */
export const commandLine =
  <const Flags extends ParseArgsOptionsConfig, Options>(
    program: string,
    flags: Flags,
    read: (values: Values<Flags>) => Options
  ) =>
  (args: ReadonlyArray<string>): Parsed<Options> => {
    try {
      const help = { type: "boolean", short: "h" } as const
      const { values } = parseArgs<ParseArgsConfig>({ args: [...args], options: { ...flags, help } })
      return values["help"] === true ? { _tag: "Help" } : { _tag: "Run", options: read(values as Values<Flags>) }
    } catch (error) {
      if (!isWrongOption(error)) throw error
      const [first] = error.message.split(/\.\s|\n/)
      return { _tag: "Wrong", message: `${program}: ${first} (--help lists the options)` }
    }
  }

/** Parses the integer that a flag was given. */
export const integer = (flag: string, value: string, min: number, max: number): number => {
  const number = value.trim() === "" ? Number.NaN : Number(value)
  if (Number.isInteger(number) && number >= min && number <= max) return number
  throw new WrongOption(`option "--${flag}" is ${value || "empty"}: expected an integer from ${min} to ${max}`)
}

/** The entries of a list that a flag names, separated by commas or in repeated flags. Default: all entries. */
export const chosen = <One extends { readonly name: string }>(
  what: string,
  values: ReadonlyArray<string>,
  all: ReadonlyArray<One>
): ReadonlyArray<One> => {
  const names = values.flatMap((value) => value.split(","))
  const unknown = names.find((name) => !all.some((one) => one.name === name))
  if (unknown !== undefined) {
    throw new WrongOption(`there is no ${what} "${unknown}": expected one of ${all.map(({ name }) => name).join(", ")}`)
  }
  return names.length === 0 ? all : all.filter(({ name }) => names.includes(name))
}

/** Runs the program with its options, or prints the help or the error. */
export const begin = async <Options>(
  parsed: Parsed<Options>,
  help: string,
  run: (options: Options) => void | Promise<void>
): Promise<void> => {
  if (parsed._tag === "Run") return run(parsed.options)
  if (parsed._tag === "Help") return void process.stdout.write(help)
  process.stderr.write(`${parsed.message}\n`)
  process.exitCode = 2
}
