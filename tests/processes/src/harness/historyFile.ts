/** A file to which all processes of a run append lines of JSON, so that a cause stands before its effects. */
import { now } from "@gc/harness/clock"
import { closeSync, openSync, readSync, writeSync } from "node:fs"
import { StringDecoder } from "node:string_decoder"

/**
 * Appends each fact at once, so that SIGKILL loses none. The file stays open until the process ends. `offset` is the time by which the
 * clock of this process is behind that of the machine.
 */
export const writerOf = <Fact extends object>(path: string, offset = 0): ((fact: Fact) => void) => {
  const file = openSync(path, "a")
  return (fact) => void writeSync(file, `${JSON.stringify({ at: Math.round(now() + offset), ...fact })}\n`)
}

/** Makes a function that reads the lines that are new since its last call. */
export const readerOf = <Line>(path: string, onLine: (line: Line) => void): (() => void) => {
  const buffer = Buffer.alloc(1 << 16)
  const decoder = new StringDecoder()
  let position = 0
  let rest = ""
  return () => {
    const file = openSync(path, "r")
    try {
      for (let size; (size = readSync(file, buffer, 0, buffer.length, position)) > 0; position += size) {
        const lines = (rest + decoder.write(buffer.subarray(0, size))).split("\n")
        rest = lines.pop() ?? ""
        for (const line of lines) onLine(JSON.parse(line) as Line)
      }
    } finally {
      closeSync(file)
    }
  }
}
