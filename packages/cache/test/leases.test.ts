/** The rules about members with other settings, which a simulated cluster of this release doesn't have. */
import { describe, expect, it } from "vitest"
import { decodeFrame, encodeAnswer } from "../src/internal/frames.ts"
import { Leases } from "../src/internal/leases.ts"

/** A node that is being read, with the peer b. Every member without a cache has confirmed as of the time 0. */
const setup = () => {
  const [sent, cleared] = [[] as Array<string>, [] as Array<unknown>]
  const leases = new Leases(
    {
      send: (_, frame) => void sent.push(frame),
      forget: (_, invalidation) => void cleared.push(invalidation),
      askToConfirm: () => {},
      confirmedAt: () => 0,
      isLostToAll: () => undefined,
      onUnanswered: () => {}
    },
    { instance: "aaaaaaaa", lease: 9_000, shortLease: 3_000, toleratedPause: 4_500, maxFrameBytes: 4_096 },
    0
  )
  const add = (name: string, hasCache: boolean, isOlder: boolean) =>
    leases.onMember({ name, instance: name.repeat(8), hasCache, state: "answering", isOlder }, 0)
  let number = 0
  const answer = (at: number, given = {}) => {
    const frame = { after: number, number: ++number, at, request: 1, lease: 9_000, roster: "", toleratedPause: 4_500 }
    leases.receive("b", encodeAnswer({ ...frame, ...given }), at)
  }
  /** Returns the first whole second at which the node no longer trusts its values. */
  const trustEnds = (from = 0) => {
    let now = from
    for (; leases.isTrusted(now); now += 1_000) leases.onTick(now)
    return now
  }
  add("b", true, false)
  leases.onRead(0)
  answer(0)
  return { add, answer, cleared, leases, sent, trustEnds }
}

describe("the leases beside a node of the previous release", () => {
  it.for([
    [false, 9_000],
    [true, 3_000]
  ] as const)("are granted and assumed for no longer than its writes wait (older: %s)", ([isOlder, lease]) => {
    const { add, leases, sent, trustEnds } = setup()
    add("c", false, isOlder)
    leases.receive("b", '[0,2,1,0,"digest",[],""]', 0)
    expect(decodeFrame(sent.at(-1)!)).toMatchObject({ lease })
    expect(trustEnds()).toBe(lease)
  })

  it.for([9_000, 3_000])("are cut to the %i ms that a peer names together with a stranger", (lease) => {
    const { answer, trustEnds } = setup()
    answer(1_000, { lease, roster: "aaaaaaaabbbbbbbbcccccccc" })
    expect(trustEnds(1_000)).toBe(lease)
  })
})

describe("a node whose peer has a faster detector", () => {
  it.for([
    [4_500, 0],
    [1_500, 1]
  ] as const)("forgets its values after a pause that the peer doesn't tolerate (%i ms)", ([toleratedPause, count]) => {
    const { answer, cleared, leases } = setup()
    answer(0, { toleratedPause })
    leases.onRead(2_000)
    expect([cleared.length, leases.isTrusted(2_000)]).toEqual([count, count === 0])
  })
})
