import * as protocol from "@gc/core/protocol"
import { limits } from "@gc/core/protocol"
import { describe, expect, it } from "vitest"
import { maxUnauthenticated, overCap } from "../src/audit.ts"
import type { SimNode } from "../src/node.ts"
import { Run } from "../src/run.ts"
import { scenarioOf } from "../src/scenarios/index.ts"

/** The state without `readonly`, so that a test can break it. */
type Unlocked<T> = T extends (...args: never) => unknown
  ? T
  : T extends ReadonlyMap<infer K, infer V>
    ? Map<K, Unlocked<V>>
    : T extends ReadonlySet<infer V>
      ? Set<V>
      : T extends ReadonlyArray<infer E>
        ? Array<Unlocked<E>>
        : T extends object
          ? { -readonly [K in keyof T]: Unlocked<T[K]> }
          : T

type Open = Unlocked<protocol.NodeState>

const formed = (size = 3): { readonly run: Run; readonly node: SimNode; readonly state: Open } => {
  const run = new Run(protocol, scenarioOf("still"), size, 1)
  run.form()
  const node = run.world.nodes[0] as SimNode
  return { run, node, state: node.state as Open }
}

const first = <A>(map: ReadonlyMap<unknown, A>): A => [...map.values()][0] as A

const fill = (map: ReadonlyMap<unknown, unknown>, count: number): void => {
  for (let index = 0; index < count; index++) (map as Map<unknown, unknown>).set(`filler ${index}`, {})
}

/** The violations in 4 s after a test has broken the state. A larger world is audited less often, and gets 30 s. */
const shows = (damage: (state: Open, node: SimNode, run: Run) => void, size?: number): string => {
  const { node, run, state } = formed(size)
  expect(run.world.invariants.broken).toEqual([])
  damage(state, node, run)
  run.world.runFor(size === undefined ? 4_000 : 30_000)
  return run.world.invariants.broken.join("\n")
}

describe("the simulator's check of a node's state after each step", () => {
  it("finds no fault in a healthy cluster", () => expect(shows(() => undefined)).toBe(""))

  it("finds no fault in a healthy cluster of 30 nodes", () => expect(shows(() => undefined, 30)).toBe(""))

  it("finds two current links to the same peer", () => {
    const damage = (state: Open) => {
      const link = first(state.current)
      state.links.set(9_999, { ...link, id: 9_999 })
    }
    expect(shows(damage)).toContain("two current links to")
    expect(shows(damage, 30)).toContain("two current links to")
  })

  it("finds a current link that is closed", () =>
    expect(shows((state, node) => (node.ends.get(first(state.current).id)!.open = false))).toContain("is closed"))

  it("finds a current link that is missing in the table", () =>
    expect(shows((state) => state.current.delete(first(state.current).name))).toContain(
      "is not in the table of current links"
    ))

  it("finds a current link without a record", () =>
    expect(shows((state) => state.links.delete(first(state.current).id))).toContain("has one that does not exist"))

  it("finds a current link of another incarnation", () =>
    expect(
      shows((state) => {
        const link = first(state.current)
        const other = { ...link, peer: { ...link.peer, instance: "f".repeat(32) } }
        state.links.set(link.id, other)
        state.current.set(link.name, other)
      })
    ).toContain("belongs to another incarnation"))

  it("finds a replaced link that is never closed", () =>
    expect(
      shows((state, node) => {
        state.links.set(9_999, { ...first(state.current), id: 9_999, phase: "retired", since: node.clock - 10_000 })
      })
    ).toContain("is never closed"))

  it("finds a count of handshakes that differs from their real number", () =>
    expect(shows((state) => state.handshakesByName.set("n002@h002", 3))).toContain("the number of handshakes is wrong"))

  it("finds an observer that is also recorded as a link or as a member", () => {
    const watch = (state: Open) => {
      const { id, peer } = first(state.current)
      state.observers.set(id, {
        id,
        peer,
        phase: "open",
        heardAt: Infinity,
        sentAt: 0,
        inquiredAt: -Infinity,
        awaitsAck: true,
        seq: 0
      })
    }
    expect(shows(watch)).toContain("is a link")
    const member = (state: Open) => {
      const { peer } = first(state.current)
      state.observers.set(9_999, {
        id: 9_999,
        peer,
        phase: "open",
        heardAt: Infinity,
        sentAt: 0,
        inquiredAt: -Infinity,
        awaitsAck: true,
        seq: 0
      })
    }
    expect(shows(member)).toContain("is a member")
  })

  it("finds a wrong number of members", () =>
    expect(shows((state) => state.liveCount++)).toMatch(/there are \d live members, not/))

  it("finds a member whose instance is recorded under another node's name", () =>
    expect(shows((state) => state.nameByInstance.set(first(state.members).instance, "x@h"))).toContain(
      "belongs to another name"
    ))

  it("finds a member whose generation has decreased", () =>
    expect(shows((state) => first(state.members).generation--)).toContain("fell from generation"))

  it("finds a member that returns after Left", () => {
    const shown = shows((state, _node, run) => {
      run.world.leave(run.world.hosts[1]!)
      run.world.runFor(100)
      const member = state.members.get("n001@h001")
      expect(member?.state).toBe("left")
      if (member !== undefined) member.state = "suspect"
      state.liveCount++
    })
    expect(shown).toContain("is suspect after left")
  })

  it("finds a member whose state has changed without an event", () =>
    expect(
      shows((state) => Object.assign(first(state.members), { state: "unreachable", vouchedUntil: Infinity }))
    ).toContain("is unreachable after up"))

  it("finds a member about which no event was published", () =>
    expect(
      shows((state) => {
        state.members.set("x@h", { ...first(state.members), name: "x@h", instance: "e".repeat(32), state: "down" })
        state.nameByInstance.set("e".repeat(32), "x@h")
      })
    ).toContain("no event was published about x@h"))

  it.each([
    ["entries of a source", (state: Open) => fill(first(state.sources).entries, limits.entriesPerSource)],
    [
      "addresses of a target",
      (state: Open) => (first(state.targets).advertisedAddresses = Array(17).fill("tcp://h:1"))
    ],
    [
      "wrong addresses of a target",
      (state: Open) =>
        (first(state.targets).wrongAddresses = new Set(Array.from({ length: 17 }, (_, index) => String(index))))
    ],
    ["requests of a target", (state: Open) => (first(state.targets).requests = Array(1_025).fill({ id: 1, tries: 9 }))]
  ] as const)("finds more %s than the limit allows", (_what, damage) =>
    expect(shows(damage)).toContain("a table exceeds its cap")
  )
})

describe("overCap, the simulator's check of size limits,", () => {
  it.each([
    ["dials", limits.dials],
    ["candidates", limits.candidates],
    ["targets", limits.targets],
    ["bindings", limits.bindings],
    ["avoided", limits.avoided],
    ["checks", limits.members],
    ["conflicts", limits.conflicts],
    ["logged", limits.logKeys],
    ["nameByInstance", 0],
    ["current", 4_096],
    ["handshakesByName", maxUnauthenticated + limits.dials]
  ] as const)("names the table %s if it has more entries than its limit", (table, cap) => {
    const { state } = formed()
    state[table].clear()
    fill(state[table], cap)
    expect(overCap(state)).toBeUndefined()
    fill(state[table], cap + 3)
    expect(overCap(state)).toBe(table)
  })

  it("finds too many former members, live members, and redials", () => {
    const { state } = formed()
    fill(state.members, limits.members)
    expect(overCap(state)).toBeUndefined()
    fill(state.members, limits.members + 1)
    expect(overCap(state)).toBe("ended members")
    state.liveCount = limits.members + 1
    expect(overCap(state)).toBe("live members")
    const other = formed().state
    const redial = { target: "x@h", address: "tcp://h:1" }
    other.redialsDue.push(...Array(2 * 3 * limits.addresses).fill(redial))
    expect(overCap(other)).toBeUndefined()
    other.redialsDue.push(redial)
    expect(overCap(other)).toBe("redialsDue")
  })
})

describe("after 40 s without a fault, the simulator", () => {
  it("finds a view that differs from the truth", () => {
    const { run } = formed()
    run.world.network.cut(0, 1)
    run.world.runFor(20_000)
    expect(run.quiet()).toBe(Infinity)
    expect(run.problems.join()).toContain("views are wrong")
  })

  it("finds two nodes that use different links", () => {
    const { run, state } = formed()
    const link = first(state.current)
    state.current.set(link.name, { ...link, id: link.id + 1 })
    expect(run.world.isWhole()).toBe(false)
  })
})
