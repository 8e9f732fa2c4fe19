import { describe, expect, it } from "vitest"
import { codes, isRejectCode } from "../../../src/protocol/handshake/decisions.ts"
import type { Identity } from "../../../src/protocol/wire/identity.ts"
import { addressOf, Bench, peer, start } from "./bench.ts"

const wanted = { name: "p@host", address: addressOf("p@host") }

/** Lets `from` refuse every dial with a code. Returns the seconds at which warnings were logged. */
const refuseFor = (node: Bench, seconds: number, code: number, from: Identity, links: ReadonlyArray<number> = []) => {
  const warnedAt: Array<number> = []
  for (let step = 0; step < seconds * 4; step++) {
    for (const { dial } of node.take("Dial")) node.welcome(dial, from, code)
    if (node.take("Log").some(({ level }) => level === "warning")) warnedAt.push((node.now - start) / 1_000)
    node.passHearing(250, ...links)
  }
  return warnedAt
}

const answering = (node: Bench, code: number): Identity =>
  code === codes.self_connect
    ? { ...node.state.self, attempt: 0 }
    : peer(code === codes.name_mismatch ? "other@host" : "p@host")

const report = (node: Bench, link: number, ...peers: ReadonlyArray<Identity>) =>
  node.frame(link, { _tag: "Peers", peers })

describe("a peer that refuses every dial", () => {
  // The shell logs the other codes, which come before the peer is authenticated.
  const refusals = [
    ...Object.entries(codes).filter(([, code]) => !isRejectCode(code)),
    ["a future code", 0x1ff] as const
  ]

  describe.each(refusals)("with %s", (_, code) => {
    it.each([
      ["with its address", wanted],
      ["by its name alone", { name: wanted.name }]
    ])("causes a warning within 22 s if discovery lists it %s", (_how, entry) => {
      const node = new Bench()
      node.lookup([entry])
      expect(refuseFor(node, 22, code, answering(node, code))).toHaveLength(1)
    })

    it("causes a warning within 22 s if only a neighbour reports it", () => {
      const node = new Bench()
      const link = node.accept(peer("seed@host"))
      report(node, link, peer("p@host"))
      expect(refuseFor(node, 22, code, answering(node, code), [link])).toHaveLength(1)
    })
  })
})

describe.each(["name_mismatch", "self_connect"] as const)("an address whose answer is %s", (name) => {
  const refuse = (node: Bench, seconds: number, links?: ReadonlyArray<number>) =>
    refuseFor(node, seconds, codes[name], answering(node, codes[name]), links).map(Math.floor)

  it("causes warnings at intervals that double, although it is not dialled again", () => {
    const node = new Bench()
    node.lookup([wanted])
    const warnedAt = refuse(node, 340)
    expect(warnedAt.map((at) => Math.floor(at / 10) * 10)).toEqual([20, 80, 160, 320])
  })

  it("causes a warning if a neighbour only reports the peer after that answer", () => {
    const node = new Bench()
    const link = node.accept(peer("seed@host"))
    node.lookup([wanted])
    refuse(node, 2, [link])
    report(node, link, peer("p@host"))
    expect(refuse(node, 22, [link])).toHaveLength(1)
  })

  it("causes a warning after the lease if a registry keeps listing it", () => {
    const node = new Bench()
    node.feed({ _tag: "Lookup", source: "redis", peers: [wanted], lease: 40_000 })
    expect([refuse(node, 39).length, refuse(node, 3).length]).toEqual([0, 1])
  })

  it("causes no warning if its entry expires", () => {
    const node = new Bench()
    node.feed({ _tag: "Lookup", source: "redis", peers: [wanted], lease: 40_000 })
    refuse(node, 35)
    node.feed({ _tag: "Lookup", source: "redis", peers: [], lease: 40_000 })
    expect(refuse(node, 200)).toEqual([])
  })
})

describe("a member that has crashed, and whose successor answers at its address", () => {
  const crash = () => {
    const node = new Bench()
    node.lookup([wanted], "gossip")
    const { link } = node.welcome(node.take("Dial")[0]!.dial, peer("p@host"))
    node.frame(link, { _tag: "Meta", version: 1, metadata: {} })
    node.close(link)
    return { node, refuse: (seconds: number) => refuseFor(node, seconds, codes.name_mismatch, peer("other@host")) }
  }

  it("causes no warning if a source without a lease lists it for another minute", () => {
    const { node, refuse } = crash()
    expect(refuse(60)).toEqual([])
    node.lookup([], "gossip")
    expect(refuse(200)).toEqual([])
  })

  it("causes a warning if it stays listed", () => {
    expect(crash().refuse(130)).toHaveLength(1)
  })
})

describe("an address that a registry lists without a name, as for an earlier run of this node", () => {
  it("only causes a warning after the lease", () => {
    const node = new Bench()
    node.feed({ _tag: "Lookup", source: "redis", peers: [{ address: wanted.address }], lease: 70_000 })
    const warningsIn = (seconds: number) => {
      for (let second = 0; second < seconds; second++) {
        node.answerDials("refused")
        node.pass(1_000)
      }
      return node.take("Log").map(({ reason }) => reason)
    }
    expect([warningsIn(69), warningsIn(35)]).toEqual([[], ["unreached"]])
  })
})

describe("a peer that refuses the name of this node", () => {
  it('causes a warning at once if reconnect is "never", because no second refusal follows', () => {
    const node = new Bench({ reconnect: "never" })
    node.lookup([wanted])
    expect(refuseFor(node, 60, codes.name_conflict, peer("p@host"))).toEqual([0])
    expect(node.state.counters.get("dials_name_conflict")).toBe(1)
  })
})

describe("a listed peer that is down", () => {
  it('causes a warning although reconnect is "never"', () => {
    const node = new Bench({ reconnect: "never" })
    node.lookup([wanted])
    node.pass(1_000)
    node.answerDials("refused")
    node.pass(21_000)
    expect(node.take("Log").map(({ reason }) => reason)).toEqual(["unreached"])
  })
})
