/** A model of cron that walks through the minutes, as the daemon does. It shares no code with the product. */

export const [minute, hour] = [60_000, 3_600_000]
const day = 24 * hour

/** Whether a field with numbers, ranges, lists and steps from `*` matches a value. */
const matches = (field: string, value: number): boolean =>
  field.split(",").some((part) => {
    if (part.startsWith("*")) return value % Number(part.slice(2) || 1) === 0
    const [from = 0, to = from] = part.split("-").map(Number)
    return value >= from && value <= to
  })

export interface Night {
  readonly zone: string
  /** The moment at which the clocks change, and their offset from UTC before and after it. */
  readonly change: number
  readonly before: number
  readonly after: number
}

/** The nights of a year in which the clocks of a zone change. */
export const nightsOf = (zone: string, year: number): ReadonlyArray<Night> => {
  const format = new Intl.DateTimeFormat("sv", { timeZone: zone, dateStyle: "short", timeStyle: "medium" })
  const offsetAt = (at: number) => Date.parse(`${format.format(at).replace(" ", "T")}Z`) - at
  const nights: Array<Night> = []
  for (let at = Date.UTC(year, 0, 1); at < Date.UTC(year + 1, 0, 1); at += day) {
    const [before, after] = [offsetAt(at), offsetAt(at + day)]
    if (before === after) continue
    let change = at
    while (offsetAt(change) === before) change += 15 * minute
    nights.push({ zone, change, before, after })
  }
  return nights
}

/** The runs of a daily expression after `from` and up to `to`, in a night in which the clocks change. */
export const runsIn = (
  expression: string,
  { after, before, change }: Night,
  from: number,
  to: number
): Array<number> => {
  const [minutes = "", hours = ""] = expression.split(" ")
  const isDue = (wall: number) =>
    matches(minutes, new Date(wall).getUTCMinutes()) && matches(hours, new Date(wall).getUTCHours())
  const isHourFixed = !hours.startsWith("*")
  const runs: Array<number> = []
  // The latest time that the clock has shown.
  let reached = from + before
  for (let now = from + minute; now <= to; now += minute) {
    const wall = now + (now < change ? before : after)
    let isRun = isDue(wall) && (wall > reached || !isHourFixed || minutes.startsWith("*"))
    // cron only makes up for a skipped time if its minute is fixed too. gc also does so for `*/20 2 * * *`.
    for (; reached < wall; reached += minute) isRun ||= isHourFixed && isDue(reached + minute)
    if (isRun) runs.push(now)
  }
  return runs
}

export const zones = [
  "Europe/Berlin",
  "America/New_York",
  // These change by half an hour, at midnight, at a quarter to three, and by two hours.
  "Australia/Lord_Howe",
  "America/Santiago",
  "America/Havana",
  "Africa/Cairo",
  "Pacific/Chatham",
  "Antarctica/Troll"
]

export const dailyExpressions =
  "*/15 *|0 *|30 *|0 */2|30 */3|*/20 2|*/20 1-3|0 0|30 0|0 1|30 1|0 2|15 2|30 2|0 3|30 3|30 23|0 1-4|15,45 2|30 2,3"
    .split("|")
    .map((time) => `${time} * * *`)

/** The times of a schedule after `from` and up to `to`. */
export const sequence = (next: (after: number) => number, from: number, to: number): Array<number> => {
  const times: Array<number> = []
  for (let due = next(from); due <= to && times.length < 10_000; due = next(due)) times.push(due)
  return times
}
