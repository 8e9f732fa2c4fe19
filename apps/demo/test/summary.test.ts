import { assert, describe, it } from "@effect/vitest"
import type { Report } from "../src/messages.ts"
import { stepsOf } from "../src/steps.ts"
import { summarize } from "../src/summary.ts"

const nodes = ["n1@127.0.0.1", "n2@127.0.0.1", "n3@127.0.0.1"]
const [n1, n2, n3] = nodes as [string, string, string]

/** A demo that goes well: each step starts at a full second, and its events follow 10 ms apart. */
const play = () => {
  const steps = stepsOf(nodes)
  for (const [index, { event, node, pairs, reports, start }] of steps.entries()) {
    const from = 1_000 * index
    for (const starter of node === undefined ? nodes : [node]) {
      reports.push({ event: start, node: starter, instance: "", at: from + nodes.indexOf(starter) })
    }
    for (const [place, pair] of pairs.entries()) {
      reports.push({ event, ...pair, instance: "", at: from + 10 * (place + 1) })
    }
  }
  return steps
}

const report = (event: Report["event"], node: string, peer: string): Report => ({
  event,
  node,
  peer,
  instance: "",
  at: 1_500
})

describe("the summary of the demo", () => {
  it("counts the time of each step from its start to its last event", () => {
    const { millis, ok, steps } = summarize(3, play(), [])
    assert.isTrue(ok)
    assert.deepStrictEqual(
      Object.values(steps).map(({ millis, of, seen }) => [seen, of, millis]),
      [
        [6, 6, 58],
        [6, 6, 60],
        [2, 2, 19],
        [4, 4, 39],
        [2, 2, 18]
      ]
    )
    assert.strictEqual(millis, 4_020)
  })

  it("names the nodes that have not observed a step, and fails", () => {
    const steps = play()
    steps[2].reports.pop()
    const summary = summarize(3, steps, [])
    assert.isFalse(summary.ok)
    const kill = { ok: false, seen: 1, of: 2, node: n2, missing: [{ node: n3, peer: n2 }] }
    assert.deepStrictEqual(summary.steps.kill, kill)
  })

  it("fails if a node is declared down although it is alive or has left cleanly", () => {
    for (const [step, wrong] of [
      [1, report("down", n3, n1)],
      [4, report("down", n1, n3)]
    ] as const) {
      const steps = play()
      steps[step].reports.push(wrong)
      const { ok, wronged } = summarize(3, steps, [])
      assert.deepStrictEqual({ ok, wronged }, { ok: false, wronged: 1 })
    }
  })
})
