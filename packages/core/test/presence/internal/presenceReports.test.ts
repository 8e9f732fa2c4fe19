import { assert, describe, it } from "vitest"
import { answerQuestion, decodeCounts, type KeysByNode } from "../../../src/presence/internal/presenceReports.ts"
import { encodeLinkFrame } from "../../../src/protocol/wire/linkFrames.ts"

const online: KeysByNode = [
  ["a@a", new Set(["ann", "bob"])],
  ["b@b", new Set(["eve"])]
]

describe("a node's report on its presences for an observer", () => {
  it("reveals no key of an entry, not even the one that the observer asked for", () => {
    for (const question of ["{}", '{"name":"online"}', '{"name":"online","key":"eve"}']) {
      const text = answerQuestion(question, [["online", online]])
      assert.strictEqual(decodeCounts(text)?.[0]?.entries, 3)
      assert.notMatch(text, /ann|bob|eve/)
    }
  })

  it("fits into a frame with 1,025 long names, and keeps the total and the nodes that have the key", () => {
    const nodeOf = (index: number) => `${index}${"ä".repeat(120)}@host`
    const held = Array.from({ length: 1_025 }, (_, index) => [nodeOf(index), new Set([`key ${index}`])] as const)
    const name = "n".repeat(55)
    const text = answerQuestion(JSON.stringify({ name, key: "key 1024" }), [[name, held]])
    encodeLinkFrame({ _tag: "Report", text })
    const [counts] = decodeCounts(text) ?? []
    assert.deepInclude(counts, { entries: 1_025, counted: 1_025 })
    assert.deepStrictEqual(counts?.nodes[0], [nodeOf(1_024), 1, true])
    assert.isBelow(counts?.nodes.length ?? Infinity, 1_025)
  })

  it.for(["{", "null", "[]", '{"name":7}', '{"name":"other"}'])("is empty for the unusable question %s", (question) => {
    assert.deepStrictEqual(decodeCounts(answerQuestion(question, [["online", online]])), [])
  })

  it.for([
    "",
    '{"presences":7}',
    '{"presences":[null]}',
    '{"presences":[{"name":"x","entries":"\\u001b","counted":1,"nodes":[]}]}',
    '{"presences":[{"name":"x","entries":1,"counted":1,"nodes":[["a@a",-1,true]]}]}'
  ])("is rejected by the decoder if it is malformed: %s", (text) => {
    assert.isUndefined(decodeCounts(text))
  })
})
