import { describe, expect, it } from "vitest"
import { Choice } from "../../../src/calls/protocol/choice.ts"

const servers = ["a", "b", "c"]

const makeChoice = (loads: Record<string, number> = {}) => {
  const clock = { now: 1_000 }
  const draws: Array<number> = []
  const choice = new Choice(
    () => draws.shift()!,
    () => clock.now,
    (node) => loads[node] ?? 0
  )
  /** Chooses with these random numbers. By default they draw `a`, then `b`. */
  const choose = (first = 0, second = 0, name = "orders") => {
    draws.push(first, second)
    return choice.choose(name, servers)
  }
  const fail = (node: string, times: number) => {
    for (let index = 0; index < times; index++) choice.note(node, "orders", true)
  }
  return { choice, choose, clock, fail }
}

describe("the choice of a server for a call", () => {
  it("returns the only server, or undefined if there is none", () => {
    const { choice } = makeChoice()
    expect(choice.choose("orders", [])).toBeUndefined()
    expect(choice.choose("orders", ["a"])).toBe("a")
  })

  it("picks the less loaded of two random servers", () => {
    const { choose } = makeChoice({ a: 3, b: 2, c: 1 })
    const chosen = [0, 0.5, 0.9].map((first) => [0, 0.9].map((second) => choose(first, second)).join(""))
    expect(chosen).toEqual(["bc", "cb", "cc"])
    const ofTwo = new Choice(
      () => 0,
      () => 0,
      (node) => (node === "a" ? 1 : 0)
    )
    expect(ofTwo.choose("orders", ["a", "b"])).toBe("b")
  })

  it("picks the first of two random servers if their loads are equal", () => {
    const { choose } = makeChoice()
    expect([choose(0), choose(0.5), choose(0.9)]).toEqual(servers)
  })

  it("keeps the first of two random servers if the second has failed more often, whatever its load", () => {
    const { choose, fail } = makeChoice({ a: 9 })
    fail("b", 1)
    expect(choose()).toBe("a")
    fail("a", 1)
    expect(choose()).toBe("b")
  })

  it("avoids a server for 5 s after five failures in a row, for that name only", () => {
    const { choose, clock, fail } = makeChoice()
    fail("a", 4)
    expect(choose()).toBe("a")
    fail("a", 1)
    clock.now += 4_999
    expect([choose(), choose(0, 0, "billing")]).toEqual(["b", "a"])
    clock.now++
    expect(choose()).toBe("a")
  })

  it("still picks a failing server if the alternative is failing too", () => {
    const { choose, fail } = makeChoice()
    fail("a", 5)
    fail("b", 5)
    expect(choose()).toBe("a")
  })

  it("forgets the failures of a server after a success, or when the server is removed", () => {
    const { choice, choose, fail } = makeChoice()
    fail("a", 5)
    choice.note("a", "orders", false)
    expect(choose()).toBe("a")
    fail("a", 5)
    choice.forget("a")
    expect(choose()).toBe("a")
  })
})
