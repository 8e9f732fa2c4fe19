/** The rules about members with other settings, which a simulated cluster of this release doesn't have. */
import { describe, expect, it } from "vitest"
import { encodeAnswer } from "../src/internal/frames.ts"
import { Leases } from "../src/internal/leases.ts"

/** A node that is being read, with the peer b. Every member without a cache has confirmed as of the time 0. */
const setup = () => {
  const cleared: Array<unknown> = []
  const leases = new Leases(
    {
      send: () => {},
      forget: (_, invalidation) => void cleared.push(invalidation),
      askToConfirm: () => {},
      confirmedAt: () => 0,
      isLostToAll: () => undefined,
      onUnanswered: () => {}
    },
    { instance: "aaaaaaaa", lease: 9_000, suspectAfter: 3_000, toleratedPause: 4_500, maxFrameBytes: 4_096 },
    0
  )
  const add = (name: string, hasCache: boolean) =>
    leases.onMember({ name, instance: name.repeat(8), hasCache, state: "answering" }, 0)
  let number = 0
  const answer = (at: number, given = {}) => {
    const frame = { after: number, number: ++number, at, request: 1, lease: 9_000, roster: "", toleratedPause: 4_500 }
    leases.receive("b", encodeAnswer({ ...frame, ...given }), at)
  }
  add("b", true)
  leases.onRead(0)
  answer(0)
  return { answer, cleared, leases }
}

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
