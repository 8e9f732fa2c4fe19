import * as Field from "@gc/core/Field"
import * as Duration from "effect/Duration"
import * as Result from "effect/Result"
import { describe, expect, it } from "vitest"

const about = { description: "An option." }

const valueOf = <A>(field: Field.Field<unknown, A>, given: unknown): A | undefined =>
  Result.getOrUndefined(field.read(given, "option"))

describe("a field", () => {
  it.each([
    ["500ms", 500],
    ["5s", 5_000],
    ["1.5s", 1_500],
    ["5 sec", 5_000],
    ["5 Seconds", 5_000],
    ["2m", 120_000],
    ["1m 30s", 90_000],
    ["1h30min", 5_400_000],
    ["1d", 86_400_000],
    ["5000", 5_000],
    ["3 seconds", 3_000],
    ["2000 micros", 2]
  ])("reads the duration %j", (text, millis) => {
    expect(Duration.toMillis(valueOf(Field.duration(about), text) ?? Duration.infinity)).toBe(millis)
  })

  it.each(["", "s", "5 secnds", "5M", "-5s", "-5", "5s soon", "in 5s", "1m 30"])("rejects the duration %j", (text) => {
    expect(valueOf(Field.duration(about), text)).toBeUndefined()
  })

  it("suggests a conversion if a number or a boolean is given as a string", () => {
    const whyOf = (field: Field.Field, given: unknown) =>
      Result.match(field.read(given, "option"), { onFailure: ({ why }) => why, onSuccess: () => "accepted" })
    expect(["4371", "http", Number.NaN].map((given) => whyOf(Field.port(about), given))).toEqual([
      "this is a string; convert it with Number()",
      "",
      ""
    ])
    expect(["TRUE", "yes"].map((given) => whyOf(Field.flag(about), given))).toEqual([
      "this is a string; convert it to a boolean",
      ""
    ])
  })
})
