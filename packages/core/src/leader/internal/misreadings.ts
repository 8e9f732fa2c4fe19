/** Finds options of a schedule that are valid, but probably don't mean what their author thinks. */

/** Whether a time zone's name is an abbreviation that is used for several zones, or for only half of the year. */
const isAmbiguous = (zone: string): boolean => /^[a-z]{2}t$/i.test(zone) && !/^(gm|uc|ce|ee|me|we)t$/i.test(zone)

/** Returns a warning for each option that is probably a mistake. Each text continues the words "the schedule NAME". */
export const misreadings = (cron: string, timeZone: string): ReadonlyArray<string> => {
  const texts: Array<string> = []
  const fields = cron.trim().split(/\s+/)
  // AWS demands a "?" for one of the two kinds of day, which are its third and fifth fields.
  if (fields.length === 6 && (fields[2] === "?" || fields[4] === "?")) {
    texts.push(
      `has the expression "${fields.join(" ")}", which looks like AWS's syntax, but gc reads the first of six fields as the second; if the last field is a year, remove it, and write days of the week as names`
    )
  }
  if (isAmbiguous(timeZone)) {
    const meaning = new Intl.DateTimeFormat("en", { timeZone }).resolvedOptions().timeZone
    texts.push(
      `has the time zone "${timeZone}", which is ambiguous, and which gc takes to be ${meaning}; use a name such as "Europe/London" instead`
    )
  }
  return texts
}
