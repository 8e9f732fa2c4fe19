import type { LogEntry } from "@gc/node"
import * as Cause from "effect/Cause"
import type * as Layer from "effect/Layer"
import * as Logger from "effect/Logger"

/** Collects the warnings and errors of either API. */
export const makeLog = (): {
  readonly lines: Array<string>
  readonly log: (entry: LogEntry) => void
  readonly layer: Layer.Layer<never>
} => {
  const lines: Array<string> = []
  // A busy machine can pause any test, which both gc and Effect's test clock warn about.
  const aboutPause = /^(the event loop|A fiber woken by the test clock|A test is using time)/
  const add = (line: string): void => void (aboutPause.test(line) || lines.push(line))
  const logger = Logger.make(({ cause, logLevel, message }) => {
    if (logLevel === "Warn" || logLevel === "Error") add(`${String(message)} ${Cause.pretty(cause)}`)
  })
  return {
    lines,
    log: ({ level, message }) => (level === "warn" || level === "error" ? add(message) : undefined),
    layer: Logger.layer([logger])
  }
}
