/** The question of an observer about schedules, and the report of their leader (GC/1 section 9). */
import { isReadonlyObject } from "effect/Predicate"
import type { ScheduleStatus } from "./jobReports.ts"
import { maxPayload } from "../../protocol/wire/frames.ts"
import { fitting, parseReport } from "../../cluster/internal/events/reports.ts"

export const schedulesQuestion = '{"about":"schedules"}'

export type ScheduleReport = Omit<ScheduleStatus, "leader">

/** The longest part of a cron expression that is reported. */
const maxCronLength = 200

export const encodeSchedules = (schedules: ReadonlyArray<ScheduleReport>): string => {
  const cut = schedules.map((each) => ({ ...each, cron: each.cron.slice(0, maxCronLength) }))
  return `{"schedules":[${fitting(cut, maxPayload - 16).text}]}`
}

const isTime = (value: unknown): boolean => typeof value === "number" && !Number.isNaN(new Date(value).getTime())

const isSchedule = (value: unknown): value is ScheduleReport =>
  isReadonlyObject(value) &&
  ["name", "cron", "timeZone"].every((key) => typeof value[key] === "string") &&
  ["waiting", "running", "reading"].includes(value["state"] as string) &&
  isTime(value["since"]) &&
  ["last", "next"].every((key) => value[key] === undefined || isTime(value[key])) &&
  typeof value["isStored"] === "boolean" &&
  typeof (value["hasFailed"] ?? false) === "boolean"

/** Decodes the answer to the question. Returns `undefined` if it is invalid. A node without schedules leaves out the list. */
export const decodeSchedules = (text: string): ReadonlyArray<ScheduleReport> | undefined => {
  const report = parseReport(text)
  if (!isReadonlyObject(report)) return undefined
  const { schedules = [] } = report
  return Array.isArray(schedules) && schedules.every(isSchedule) ? schedules : undefined
}
