import { assert, it } from "@effect/vitest"
import { decodeCounts } from "../../src/presence/internal/presenceReports.ts"
import { decodeSchedules } from "../../src/leader/internal/scheduleReports.ts"

const withField = (depth: number) => `{"later":${"[".repeat(depth)}${"]".repeat(depth)}}`

it.each([decodeCounts, decodeSchedules])("a report is only decoded if it is at most 64 levels deep", (decode) => {
  assert.deepStrictEqual(decode(withField(63)), [])
  assert.isUndefined(decode(withField(64)))
  assert.isUndefined(decode(withField(30_000)))
})
