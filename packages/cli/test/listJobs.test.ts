import type { ScheduleStatus } from "@gc/core/Observer"
import { assert, describe, it } from "vitest"
import { stripVTControlCharacters } from "node:util"
import { listJobs, withQuarantines } from "../src/internal/listings.ts"

const now = Date.parse("2027-05-12T03:00:12Z")
const [last, next] = [Date.parse("2027-05-11T03:00:00Z"), Date.parse("2027-05-12T03:00:00Z")]
const common = { leader: "a@web-1", cron: "0 3 * * *", timeZone: "UTC", since: next, isStored: true }
const schedules: Array<ScheduleStatus> = [
  { ...common, name: "backup", state: "running", last, next },
  { ...common, name: "mail", state: "waiting", last, next, isStored: false },
  { ...common, name: "new", state: "reading" }
]
const jobs = ["backup", "mail", "new", "poll"].map((name) => ({ name, leaders: ["a@web-1"], waiting: ["b@web-2"] }))

describe("the list of jobs", () => {
  const failures = [{ leader: "c@web-3", detail: "it does not answer" }]
  const { hint, lines, problems, records } = listJobs(jobs, { schedules, failures }, "b@web-2", now)

  it("shows the last run, the next run and the state of each schedule", () =>
    assert.deepStrictEqual(
      lines.map((line) => stripVTControlCharacters(line).split(/ {2,}/).slice(3)),
      [
        ["LAST", "NEXT", "STATE"],
        ["2027-05-11T03:00:00Z", "2027-05-12T03:00:00Z", "running 12 s"],
        ["2027-05-11T03:00:00Z", "2027-05-12T03:00:00Z", "last run not stored"],
        ["none known", "?", "reading lastRun 12 s"],
        ["-", "-", "-"]
      ]
    ))

  it("includes a schedule's cron expression and time zone in JSON, and no such fields for other jobs", () => {
    assert.deepInclude(records[2], { job: "new", cron: "0 3 * * *", timeZone: "UTC", last: null, state: "reading" })
    assert.deepStrictEqual(records[3], { job: "poll", leaders: ["a@web-1"], waiting: ["b@web-2"] })
  })

  it("mentions a leader that could not be asked, without failing", () => {
    assert.include(hint, "cannot ask c@web-3 about its schedules: it does not answer")
    assert.isEmpty(problems)
  })
})

describe("the list of quarantined work", () => {
  const listing = listJobs(jobs.slice(3), { schedules: [], failures: [] }, "b@web-2", now)

  it("follows the jobs, and names each piece of work with the end of its quarantine", () => {
    const quarantined = [{ kind: "message", name: "Cart/7\nAdd", node: "b@web-2", deaths: 3, until: now + 90_000 }]
    const { hint, lines, records } = withQuarantines(listing, { quarantined, unasked: ["c@web-3"] }, now)
    const cells = lines.slice(2).map((line) => stripVTControlCharacters(line).split(/ {2,}/))
    assert.deepStrictEqual(cells.slice(0, 2), [[""], ["QUARANTINED", "NODE", "DEATHS", "RESUMES"]])
    assert.match(cells[2]?.join("|") ?? "", /^message Cart\/7.+Add\|b@web-2\|3\|in 90 s$/)
    assert.deepInclude(records[1], { paused: "Cart/7\nAdd", kind: "message", deaths: 3, until: "2027-05-12T03:01:42Z" })
    assert.include(hint, "cannot ask c@web-3 about failing or quarantined work")
  })

  it("adds nothing if no work is quarantined", () =>
    assert.deepStrictEqual(withQuarantines(listing, { quarantined: [], unasked: [] }, now), listing))
})
