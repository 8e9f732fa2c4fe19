/** Reads cron expressions. Effect's parser works on wall-clock times only, and `timeZones.ts` maps those to a zone. */
import * as Cron from "effect/Cron"
import * as Result from "effect/Result"
import { day, inZone, type Next } from "./timeZones.ts"

const nicknames: ReadonlyMap<string, string> = new Map([
  ["@hourly", "0 * * * *"],
  ["@daily", "0 0 * * *"],
  ["@midnight", "0 0 * * *"],
  ["@weekly", "0 0 * * 0"],
  ["@monthly", "0 0 1 * *"],
  ["@yearly", "0 0 1 1 *"],
  ["@annually", "0 0 1 1 *"]
])

/** The name of each field, and the values that it accepts. */
const fields = [
  ["second", "0 to 59"],
  ["minute", "0 to 59"],
  ["hour", "0 to 23"],
  ["day of the month", '1 to 31, or "L" alone if the day of the week is "*"'],
  ["month", "1 to 12, or JAN to DEC"],
  ["day of the week", '0 to 7, or SUN to SAT; or a form like "5L" or "1#2" alone if the day of the month is "*"']
] as const

/**
 * The steps that span the whole field of seconds, minutes or hours. Effect's parser rejects them, so we read them as 0.
 */
const wholeSpans = ["*/60", "*/60", "*/24"]

/** The two day fields in a form that Effect can parse. They may match too many days, which `isWanted` filters out. */
interface Days {
  readonly date: string
  readonly weekday: string
  readonly isWanted: (wall: number) => boolean
}

const isInLastDays =
  (count: number) =>
  (wall: number): boolean =>
    new Date(wall + count * day).getUTCDate() <= count

/** Translates `L`, `5L`, `1#2` and ranges that end on Sunday, which Effect lacks. */
const readDays = (date: string, weekday: string): Days => {
  if (date === "l" && weekday === "*") return { date: "28-31", weekday, isWanted: isInLastDays(1) }
  const [, which, nth] = (date === "*" && /^(\d|[a-z]{3})(?:l|#([1-5]))$/.exec(weekday)) || []
  if (which === undefined) {
    const ranges = weekday.replaceAll(/\b([1-6]|mon|tue|wed|thu|fri|sat)-(?:0|sun)\b/g, "$1-7")
    return { date, weekday: ranges, isWanted: () => true }
  }
  const isNth = (wall: number): boolean => Math.ceil(new Date(wall).getUTCDate() / 7) === Number(nth)
  return { date, weekday: which, isWanted: nth === undefined ? isInLastDays(7) : isNth }
}

/** Explains the rules for the steps or ranges in a field that is invalid. */
const hintFor = (field: string): string => {
  if (field.includes("/")) return "; a step has to be at least 1, and cannot reach beyond the field"
  return field.includes("-") ? "; a range has to ascend" : ""
}

const awsSyntax =
  "it is in AWS's syntax, but gc would read the first of six fields as the second; remove the year, and write days of the week as names"

/** Splits an expression into six fields. */
const fieldsOf = (text: string): Result.Result<ReadonlyArray<string>, string> => {
  const given = (nicknames.get(text.trim().toLowerCase()) ?? text.trim()).split(/\s+/)
  if (given.length === 1) return Result.fail(`it needs 5 or 6 fields, or one of ${[...nicknames.keys()].join(", ")}`)
  // AWS demands a "?" for one of the two kinds of day, which are its third and fifth fields.
  if (given.length === 6) return given[2] === "?" || given[4] === "?" ? Result.fail(awsSyntax) : Result.succeed(given)
  return given.length === 5 ? Result.succeed(["0", ...given]) : Result.fail(`it has ${given.length} fields, not 5 or 6`)
}

/** Reads a cron expression, or says what is wrong with it. If Effect's parser accepts it too, it has the same meaning. */
export const readCron = (text: string, timeZone: string = "UTC"): Result.Result<Next, string> =>
  Result.flatMap(fieldsOf(text), (given) => {
    const parts = given.map((part, at) => (part === "?" ? "*" : part === wholeSpans[at] ? "0" : part.toLowerCase()))
    const { date, isWanted, weekday } = readDays(parts[3] as string, parts[5] as string)
    ;[parts[3], parts[5]] = [date, weekday]
    for (const [at, [name, values]] of fields.entries()) {
      if (Result.isSuccess(Cron.parse(parts.map((part, other) => (other === at ? part : "*")).join(" ")))) continue
      const wrong = given[at] as string
      return Result.fail(`${JSON.stringify(wrong.slice(0, 40))} is not a valid ${name}: use ${values}${hintFor(wrong)}`)
    }
    const cron = Cron.parseUnsafe(parts.join(" "), "UTC")
    const nextOnWall: Next = (after) => {
      const wall = Cron.next(cron, after).getTime()
      return isWanted(wall) ? wall : nextOnWall((Math.floor(wall / day) + 1) * day - 1)
    }
    if (Result.isFailure(Result.try(() => nextOnWall(0)))) return Result.fail("no such date exists")
    const [isMinuteFixed, isHourFixed] = [1, 2].map((at) => parts[at]?.startsWith("*") === false) as [boolean, boolean]
    return Result.succeed(
      inZone(nextOnWall, timeZone, { runsIfSkipped: isHourFixed, runsOnce: isHourFixed && isMinuteFixed })
    )
  })
