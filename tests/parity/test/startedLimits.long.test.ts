/** A node that has no room for another started key. */
import { sized } from "@gc/harness/size"
import { describe, expect } from "vitest"
import { keyFixture } from "./support/keys.ts"
import { same } from "./support/situations.ts"

/** JSON takes six bytes for each character of the padding, so fewer than 11,000 long keys fill the presence. */
const long = { kind: "long", length: 256, fitting: 10_800 }
const short = { kind: "short", length: 0, fitting: 100_000 }

describe("a call to a key that no node has room for", () => {
  for (const { fitting, kind, length } of sized([long], [long, short])) {
    same(`fails quickly with busy before a start, until another node serves (${kind} keys)`, "b", async (api) => {
      const { advance, form, now, run } = await keyFixture()
      const { a, b, web } = await form(api, ["a", "b", "web"])
      let [keys, starts] = [0, 0]
      const callNew = (count: number) => {
        const call = () => web.call(`${++keys}`.padEnd(length, "\u0001")).catch(({ code }) => code)
        return run(Promise.all(Array.from({ length: count }, call)))
      }
      await a.serve(() => (starts++, { handle: () => "a", stop: () => {} }))
      let answers = 0
      while (answers === keys) answers += (await callNew(2_000)).filter((outcome) => outcome === "a").length
      expect([starts, Math.floor(answers / 100) * 100]).toEqual([answers, fitting])

      const since = now()
      expect([await callNew(1), now() - since < 100]).toEqual([["busy"], true])
      await b.serve(() => ({ handle: () => "b", stop: () => {} }))
      await advance(1_000)
      return [...new Set(await callNew(20))].join()
    })
  }
})
