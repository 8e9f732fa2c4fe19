/**
 * Output: results go to stdout, as text or one JSON object per line. Logs, hints and failures go to stderr.
 */
import { printable } from "@gc/core/unstable/Safeguards"
import * as Effect from "effect/Effect"
import { styleText } from "node:util"
import { stopped } from "./stopping.ts"

const painted =
  (style: Parameters<typeof styleText>[0]) =>
  (text: string): string =>
    styleText(style, text, { stream: process.stdout })

/** Colours for stdout. Without colours, the text is not changed. */
export const paint = {
  bold: painted("bold"),
  dim: painted("dim"),
  red: painted("red"),
  green: painted("green"),
  yellow: painted("yellow"),
  blue: painted("blue"),
  cyan: painted("cyan")
}

/** Whether stdout gets colours, which depends on the terminal, NO_COLOR and FORCE_COLOR. */
export const colours = paint.bold("text") !== "text"

const drained = Effect.callback<void>((resume) => {
  const done = () => resume(Effect.void)
  process.stdout.once("drain", done)
  return Effect.sync(() => void process.stdout.off("drain", done))
})

/** Writes a line to stdout. If the pipe is full, this waits until it has drained or gcluster is asked to stop. */
export const print = (line: string): Effect.Effect<void> =>
  Effect.suspend(() => {
    if (!process.stdout.writable) return Effect.void
    process.stdout.write(`${line}\n`)
    // After an error, `write` returns false as well, but no `drain` follows.
    return process.stdout.writableNeedDrain ? Effect.raceFirst(drained, stopped) : Effect.void
  })

/** Writes a value as one line of JSON. It also escapes the characters that JSON allows, but that a terminal would act on. */
export const printJson = (value: unknown): Effect.Effect<void> =>
  Effect.suspend(() => print(printable(JSON.stringify(value))))

/** Writes a text to stderr, with its control characters escaped. */
export const note = (text: string): Effect.Effect<void> =>
  Effect.sync(() => void (process.stderr.writable && process.stderr.write(`${printableLines(text)}\n`)))

export { printable }

/** Escapes a text of several lines in the same way, except for its line breaks. */
export const printableLines = (text: string): string => text.split("\n").map(printable).join("\n")
