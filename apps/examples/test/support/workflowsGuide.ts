import { assert } from "vitest"
import { codeOf } from "./snippets.ts"

/** The first block of the guide to workflows that contains this text. */
export const blockWith = (text: string): string =>
  codeOf("docs/guides/workflows.md", "ts").find((code) => code.includes(text)) ??
  assert.fail(`the guide to workflows has no block with ${text}`)

/** A text, and what replaces it. */
export type Edit = readonly [from: string, to: string]

/** Applies the edits in turn. Throws if the code doesn't contain one of their texts. */
export const edited = (code: string, edits: ReadonlyArray<Edit>): string =>
  edits.reduce((text, [from, to]) => {
    assert.include(text, from)
    return text.replace(from, () => to)
  }, code)

/** The file that the guide's workflows import, with a shorter delay between its retries. */
export const helpers = { "retried.ts": edited(blockWith("const retried"), [["5 seconds", "20 millis"]]) }
