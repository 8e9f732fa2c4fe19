import * as NodeName from "@gc/core/NodeName"
import type { PeerStatus } from "@gc/core/Cluster"
import { describe, expect, it } from "vitest"
import { lineOfSummary } from "../src/internal/doctor/print.ts"
import { linesOfPeer, recordOfPeer } from "../src/internal/print/printPeerStatus.ts"
import { checkLost } from "../src/internal/doctor/runningNode.ts"

const minutes = 60_000

const lost = (name: string, since = 0): PeerStatus => ({
  name: NodeName.make(`${name}@web`),
  addresses: [],
  sources: ["search"],
  state: "waiting",
  since
})

describe("a lost member", () => {
  it("is shown as being searched for, with a fix that mentions that it may have crashed", () => {
    const failure = { at: 0, reason: "no_answer", detail: "no answer", remedy: "open the port" } as const
    const remedy = "ignore this if the member is gone for good; otherwise, open the port"
    const text = linesOfPeer({ ...lost("b"), failure }, undefined)
    expect(text).toMatch(/searching.*b@web.*lost at 1970[^]*24 hours[^]*no answer/)
    expect(text).toContain(remedy)
    expect(text).not.toContain("listed by")
    expect(recordOfPeer({ ...lost("b"), failure }, undefined)).toMatchObject({
      state: "waiting",
      sources: ["search"],
      searchingBecause: expect.stringContaining("24 hours"),
      reason: "no_answer",
      remedy
    })
  })

  it("is not confused with a peer from a discovery that is called search", () => {
    expect(linesOfPeer({ ...lost("b"), nextTryAt: 1 }, undefined)).toContain("listed by search")
    expect(linesOfPeer({ ...lost("b"), state: "connected" }, undefined)).toContain("listed by search")
  })

  it("causes a warning in doctor for an hour, and shares that warning with other lost members", () => {
    const peers = [lost("b"), lost("c", 30 * minutes), lost("d", 40 * minutes)]
    expect(checkLost("a@web", peers, 70 * minutes)).toMatchObject([
      { status: "warning", reason: "members_lost", detail: expect.stringContaining("(c@web, d@web)") },
      { status: "ok", detail: expect.stringContaining("(b@web)") }
    ])
    expect(checkLost("a@web", peers, 100 * minutes).map(({ status }) => status)).toEqual(["ok"])
  })

  it("causes no warning once it is replaced, which a peer that has only connected again doesn't do", () => {
    const back: PeerStatus = { ...lost("back", 3), state: "connected" }
    const peers = [lost("b", 1), { ...lost("c", 0), isReplaced: true }, back]
    expect(checkLost("a@web", peers, 4)).toMatchObject([
      { status: "warning", detail: expect.stringContaining("(b@web)") },
      { status: "ok", detail: expect.stringContaining("(c@web)") }
    ])
  })

  it("keeps doctor from saying that it has found no problems, as any warning does", () => {
    const summary = lineOfSummary({ ok: true, counts: { ok: 8, warning: 1, failed: 0, skipped: 0 } })
    expect(summary).toContain("nothing failed, but read the warnings")
  })
})
