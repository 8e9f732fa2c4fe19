/** A live view on a terminal: each frame replaces the one before. */
import type { WriteStream } from "node:tty"
import { styleText } from "node:util"

const frameInterval = 80
const hideCursor = "\u001B[?25l"
const showCursor = "\u001B[?25h"
const clearBelow = "\u001B[0J"
const clearLine = "\u001B[K"

const styles = { good: "green", bad: "red", doubt: "yellow", faint: "dim", strong: "bold" } as const

/** The style of a piece of text. */
export type Look = keyof typeof styles

/** Applies a style to a text, or returns the text unchanged on a terminal without colours. */
export type Paint = (look: Look, text: string) => string

const colours: Paint = (look, text) => styleText(styles[look], text, { validateStream: false })

const plain: Paint = (_, text) => text

/** The size and the styles of the terminal. A frame has fewer lines than `rows`, each shorter than `columns`. */
export interface Canvas {
  readonly columns: number
  readonly rows: number
  readonly paint: Paint
}

export interface Screen {
  /** Draws a last frame, and writes a text below it. */
  readonly finish: (text: string) => void
  /** Stops drawing, and shows the cursor again. */
  readonly close: () => void
}

/** Whether the stream is a terminal that can show a live view. */
export const isScreen = ({ isTTY }: WriteStream): boolean => isTTY && process.env["TERM"] !== "dumb"

/** Draws a frame every 80 ms, with colours if the terminal has them and `NO_COLOR` is not set. */
export const openScreen = (terminal: WriteStream, frame: (canvas: Canvas) => ReadonlyArray<string>): Screen => {
  const paint = terminal.hasColors() ? colours : plain
  let height = 0
  const draw = () => {
    // Queried for each frame: a process in a background group receives no event when the size changes.
    const [columns, rows] = terminal.getWindowSize()
    const lines = frame({ columns: columns || 80, rows: rows || 24, paint })
    const up = height > 0 ? `\u001B[${height}A\r` : ""
    terminal.write(`${up}${lines.map((line) => `${line}${clearLine}\n`).join("")}${clearBelow}`)
    height = lines.length
  }
  terminal.write(hideCursor)
  const restore = () => terminal.write(showCursor)
  process.on("exit", restore)
  const timer = setInterval(draw, frameInterval)
  draw()
  return {
    finish: (text) => {
      clearInterval(timer)
      draw()
      terminal.write(text)
    },
    close: () => {
      clearInterval(timer)
      process.off("exit", restore)
      restore()
    }
  }
}

/** Shortens a text to `width` characters. */
export const clip = (text: string, width: number): string =>
  text.length <= width ? text : `${text.slice(0, Math.max(0, width - 1))}…`

/** Formats milliseconds for people: `197 ms`, `1.09 s`. */
export const duration = (millis: number): string =>
  millis < 1_000 ? `${Math.round(millis)} ms` : `${(millis / 1_000).toFixed(2)} s`
