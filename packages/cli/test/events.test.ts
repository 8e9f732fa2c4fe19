import * as Effect from "effect/Effect"
import { assert, describe, it } from "vitest"
import { makePrinter } from "../src/internal/events.ts"

/** The rows for these events of one member, without their times. */
const rowsOf = (events: ReadonlyArray<readonly [event: string, metadata: Record<string, string>]>): Array<string> => {
  const rows: Array<string> = []
  const emit = makePrinter(false, (row) => Effect.sync(() => void rows.push(row.slice(9).replaceAll(/ +/g, " "))))
  for (const [event, metadata] of events) {
    Effect.runSync(emit({ event, node: "b@web-2", instance: "1", at: "2027-01-01T00:00:00Z", metadata }))
  }
  return rows
}

describe("the events of start and watch, as text", () => {
  it("show the app's metadata, and only a count of gc's own entries", () => {
    const rows = rowsOf([["up", { zone: "a", "presence.online": "1 2224574131" }]])
    assert.deepStrictEqual(rows, ["up b@web-2 zone=a (1 presence)"])
  })

  it("leave out an update that changes nothing in the row", () => {
    const rows = rowsOf([
      ["up", { "presence.online": "1 1" }],
      ["updated", { "presence.online": "1 2" }],
      ["updated", { "presence.online": "1 2", zone: "a" }],
      ["updated", { "presence.online": "1 3", zone: "a" }]
    ])
    assert.deepStrictEqual(rows, ["up b@web-2 (1 presence)", "updated b@web-2 zone=a (1 presence)"])
  })
})
