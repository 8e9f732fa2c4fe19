import { describe, expect, it } from "vitest"
import { lacksMember, toSurvey } from "../../../src/protocol/node/detector/lackedMembers.ts"
import type { Verdict } from "../../../src/protocol/wire/linkFrames.ts"
import { Bench, peer } from "./bench.ts"

const x = peer("x@host")

/** A node with a witness, and with x as a member. */
const setup = () => {
  const node = new Bench()
  const witness = node.accept(peer("a@host"))
  const link = node.accept(x)
  const survey = () => node.feed({ _tag: "Survey", name: x.name, since: node.now })
  const answer = (verdict: Verdict) => {
    const { nonce } = node.sent(witness).findLast((frame) => frame._tag === "Check")!
    node.frame(witness, { _tag: "Vouch", nonce, verdict, ageMs: 0 })
  }
  const view = () => ({ lacks: lacksMember(node.state), due: toSurvey(node.state, node.now) })
  const disconnect = () => node.feed({ _tag: "Disconnect", name: x.name })
  return { node, witness, link, survey, answer, view, disconnect }
}

describe("lacksMember", () => {
  it("is false while this node reaches every member that its neighbours list", () => {
    const { node, view, witness } = setup()
    node.frame(witness, { _tag: "Peers", peers: [x] })
    expect(view()).toEqual({ lacks: false, due: [] })
  })

  it("is true while a neighbour lists a peer that this node hasn't met", () => {
    const { node, view, witness } = setup()
    node.frame(witness, { _tag: "Peers", peers: [x, peer("far@host")] })
    expect(view().lacks).toBe(true)
    node.frame(witness, { _tag: "Peers", peers: [x] })
    expect(view().lacks).toBe(false)
  })

  it("is true while a member is unreachable", () => {
    const { node, view } = setup()
    node.state.members.get(x.name)!.state = "unreachable"
    expect(view()).toEqual({ lacks: true, due: [] })
  })

  it("is true for a member that is down until one survey has found it lost, however long that takes", () => {
    const { answer, disconnect, node, survey, view, witness } = setup()
    disconnect()
    expect(view()).toEqual({ lacks: true, due: [x.name] })
    survey()
    node.passHearing(500, witness)
    expect(view()).toEqual({ lacks: true, due: [] })
    answer("closed")
    node.passHearing(500, witness)
    expect(view()).toEqual({ lacks: false, due: [] })
  })

  it("needs another survey 100 ms after one that has found the member", () => {
    const { answer, disconnect, node, survey, view, witness } = setup()
    disconnect()
    survey()
    answer("heard")
    node.passHearing(100, witness)
    expect(view()).toEqual({ lacks: true, due: [] })
    node.passHearing(1, witness)
    expect(view()).toEqual({ lacks: true, due: [x.name] })
  })

  it("is true again if a neighbour lists a member that all had lost", () => {
    const { answer, disconnect, node, survey, view, witness } = setup()
    disconnect()
    survey()
    answer("closed")
    node.frame(witness, { _tag: "Peers", peers: [x] })
    expect(view().lacks).toBe(true)
  })
})
