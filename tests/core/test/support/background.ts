import { Cause, Effect, Logger } from "effect"

/** A logger that collects warnings and errors, each with its cause. */
export const logging = (lines: Array<string>) =>
  Logger.layer([
    Logger.make(({ cause, logLevel, message }) => {
      if (logLevel === "Warn" || logLevel === "Error") lines.push(`${String(message)} ${Cause.pretty(cause)}`.trim())
    })
  ])

/** The ways in which a function of the app can go wrong. */
export const failures = {
  fails: () => Effect.fail("away"),
  dies: () => Effect.die("bug"),
  throws: () => {
    throw new Error("thrown")
  },
  "interrupts itself": () => Effect.interrupt,
  "interrupts its fiber": () => Effect.withFiber((fiber) => (fiber.interruptUnsafe(), Effect.never)),
  "fails with Done": () => Cause.done(),
  "returns no effect": () => undefined as never
} satisfies Record<string, () => Effect.Effect<never, unknown>>
