import { sized } from "@gc/harness/size"
import { describe, expect, it } from "vitest"
import { Sink } from "../src/roles/sink.ts"
import { links } from "../src/links/links.ts"
import { goalResults } from "../src/goals.ts"
import type { RunContext } from "../src/section.ts"

const raw = ["write", "cork", "slab", "slab-tls", "ws-send", "ws-cork"]
const gc = [
  "gc-tcp-batch",
  "gc-tcp-send",
  "gc-tcp-typed",
  "gc-psk-batch",
  "gc-psk-send",
  "gc-tcp-lent-batch",
  "gc-psk-lent-batch",
  "gc-ws-batch",
  "gc-ws-send"
]

/** A context that keeps the lines of progress. They name each subject that is skipped. */
const context = (): RunContext & { readonly lines: Array<string> } => {
  const lines: Array<string> = []
  const signal = new AbortController().signal
  return { published: false, quick: true, rounds: 1, lines, progress: (line) => void lines.push(line), signal }
}

describe("the benchmark of links", () => {
  it("measures its subjects without a failure", async () => {
    const tested = context()
    // The brief size has the subjects of the required goals.
    const subjects = sized(["slab", "gc-tcp-send", "gc-tcp-lent-batch"], [...raw, ...gc])
    const section = await links(sized({ ...tested, subjects }, tested))
    const { measurements } = section
    expect(tested.lines.filter((line) => /skips|failed/.test(line))).toStrictEqual([])
    for (const what of ["one way, 64 B", "one way, 16 KiB"]) {
      const paces = measurements.filter((one) => one.what === what && one.unit === "messages/s")
      expect(paces.map(({ contestant: subject }) => subject)).toStrictEqual(subjects)
    }
    expect(measurements.flatMap(({ samples }) => samples).filter((sample) => !(sample > 0))).toStrictEqual([])
    const required = goalResults([section]).filter((ratio) => ratio.required !== undefined)
    expect(required.map(({ of, to, what }) => `${what}: ${of}/${to}`)).toStrictEqual([
      "64 B, sendAll and consume, vs. node:net in slabs: gc-tcp-lent-batch/slab",
      "100 requests at a time, vs. node:net: gc-tcp-send/slab"
    ])
  })

  it("ends its processes when the run is aborted", async () => {
    const abort = new AbortController()
    const tested = { ...context(), signal: abort.signal, subjects: ["slab"] }
    const run = links({
      ...tested,
      rounds: 50,
      progress: (line) => (line.includes("round 2") ? abort.abort() : undefined)
    })
    await expect(run).rejects.toThrow("aborted")
  })
})

describe("the receiving process of the benchmark", () => {
  it("rejects a message of another size", () => {
    const sink = new Sink()
    sink.expect("slab", "count", 64, 1)
    expect(() => sink.count(63)).toThrow("63 bytes instead of 64")
  })
})
