import { describe, expect, it } from "vitest"
import { codes } from "../../../src/protocol/handshake/decisions.ts"
import type { NodeOptions } from "../../../src/protocol/node/base/inputsAndOutputs.ts"
import { peerViews } from "../../../src/protocol/node/dialing/peerViews.ts"
import { addressOf, Bench, discover, peer } from "./bench.ts"
import { witness } from "./witnessing.ts"

const balancer = "tcp://balancer:1"
const self = "m@host"

/** A node whose first dial of the listed address has reached `a`, which is its member now. */
const linkedThrough = (address = balancer, options: Partial<NodeOptions> = {}) => {
  const node = new Bench(options)
  discover(node, address)
  node.pass(1_000)
  const { link } = node.welcome(node.take("Dial")[0]!.dial, peer("a@host"))
  node.frame(link, { _tag: "Meta", version: 1, metadata: {} })
  return { link, node }
}

/** Lets time pass while these nodes answer the checks in turn. Returns the number of checks. */
const answerFor = (node: Bench, seconds: number, names: ReadonlyArray<string>): number => {
  let checks = 0
  for (let second = 0; second < seconds; second++) {
    node.passHearing(1_000, ...[...node.state.current.values()].map(({ id }) => id))
    const dials = node.take("Dial")
    node.outputs.push(...dials.filter(({ name }) => name !== self))
    for (const { dial } of dials.filter(({ name }) => name === self)) {
      const name = names[checks++ % names.length]!
      node.welcome(dial, peer(name), name === self ? codes.self_connect : codes.name_mismatch)
    }
  }
  return checks
}

const logged = (node: Bench) => node.take("Log").map(({ fields, reason }) => ({ reason, ...fields }))

describe("a listed address at which a node answers", () => {
  it("is not checked for a load balancer if that node advertises it", () => {
    expect(answerFor(linkedThrough(addressOf("a@host")).node, 120, ["a@host"])).toBe(0)
  })

  it("is checked eight times if that node doesn't advertise it, without a log line or a change of the link", () => {
    const { link, node } = linkedThrough()
    expect(answerFor(node, 600, ["a@host"])).toBe(8)
    expect([logged(node), node.events(), node.state.current.get("a@host")?.id]).toEqual([[], ["Up a@host"], link])
  })

  it("causes one warning if several members answer there, and is then checked once in ten minutes", () => {
    const { node } = linkedThrough()
    node.accept(peer("b@host"))
    expect(answerFor(node, 600, ["b@host", self, "a@host"])).toBe(8)
    expect(answerFor(node, 1_800, ["b@host", self, "a@host"])).toBe(3)
    expect(logged(node)).toEqual([{ reason: "load_balancer", address: balancer }])
    expect(node.take("Dial").filter(({ name }) => name !== undefined)).toEqual([])
  })

  it("is checked four to six times a minute for as long as non-members answer there", () => {
    const checks = answerFor(linkedThrough().node, 600, ["b@host", "a@host"])
    expect(checks).toBeGreaterThanOrEqual(40)
    // The intervals vary, so that nodes don't stay in step with a round-robin load balancer.
    expect(checks).toBeLessThan(55)
  })

  it("is checked once or twice at a time, at random, while pauses outlast the random delay between checks", () => {
    const { link, node } = linkedThrough(balancer, { reconnect: { initial: 50, max: 300, factor: 2 } })
    const checks = Array.from({ length: 20 }, () => {
      node.pause(2_000)
      node.heartbeat(link)
      node.feed({ _tag: "InputDrained", activity: [] })
      return node.answerDials("failed").length
    })
    expect(new Set(checks)).toEqual(new Set([1, 2]))
  })

  it("is checked eight more times after a check has failed", () => {
    const { link, node } = linkedThrough()
    answerFor(node, 55, ["a@host"])
    node.passHearing(16_000, link)
    expect(node.answerDials("failed")).toMatchObject([{ name: self }])
    expect(answerFor(node, 600, ["a@host"])).toBe(8)
  })

  it("is not checked by a node with a member and without peer exchange", () => {
    expect(answerFor(linkedThrough(balancer, { peerExchange: false }).node, 60, ["a@host"])).toBe(0)
  })

  it("does not end a disconnect when that node answers a check", () => {
    const { node } = linkedThrough()
    node.accept(peer("b@host"))
    for (const name of ["a@host", "b@host"]) node.feed({ _tag: "Disconnect", name })
    expect(answerFor(node, 60, ["b@host", "a@host"])).toBeGreaterThanOrEqual(4)
    expect(node.take("Dial")).toEqual([])
  })

  it("is not checked once discovery has dropped it", () => {
    const { node } = linkedThrough()
    for (let lookup = 0; lookup < 3; lookup++) discover(node)
    expect(answerFor(node, 60, ["a@host"])).toBe(0)
  })

  it("causes no warning if each node that answers has replaced the one before", () => {
    const { link, node } = linkedThrough()
    node.close(link)
    for (const name of ["b@host", "c@host", "d@host"]) {
      node.pass(30_000)
      const dials = node.take("Dial")
      node.welcome(dials.find(({ address }) => address === balancer)!.dial, peer(name), codes.name_mismatch)
      for (const { dial } of dials) node.feed({ _tag: "DialFailed", dial, failure: "refused" })
    }
    expect(logged(node).map(({ reason }) => reason)).not.toContain("load_balancer")
  })

  it("does not show this node among its own peers during a check", () => {
    const { link, node } = linkedThrough()
    node.passHearing(1_000, link)
    expect(node.take("Dial")).toMatchObject([{ name: self }])
    expect(peerViews(node.state, node.now).map(({ name }) => name)).toEqual(["a@host"])
  })
})

describe("a non-member that answers a check for a load balancer", () => {
  it("is dialed at its own address", () => {
    const { node } = linkedThrough()
    answerFor(node, 3, ["b@host"])
    expect(node.take("Dial")).toContainEqual(expect.objectContaining({ name: "b@host", address: addressOf("b@host") }))
  })

  it("is not dialed at an address that is malformed", () => {
    const { link, node } = linkedThrough()
    node.passHearing(1_000, link)
    node.welcome(node.take("Dial")[0]!.dial, peer("b@host", { addresses: ["nonsense"] }), codes.name_mismatch)
    node.passHearing(3_000, link)
    expect(node.take("Dial").map(({ address }) => address)).not.toContain("nonsense")
  })

  it("does not make the member that answered before count as dropped", () => {
    const { link, node } = linkedThrough(balancer, { onRemoved: "disconnect" })
    node.passHearing(1_000, link)
    discover(node, balancer)
    node.welcome(node.take("Dial")[0]!.dial, peer("b@host"), codes.name_mismatch)
    discover(node, balancer)
    expect(node.events()).toEqual(["Up a@host"])
  })
})

describe("a node without members that has reached itself", () => {
  const reachedItselfAt = (address: string): Bench => {
    const node = new Bench()
    discover(node, address)
    node.pass(1_000)
    node.welcome(node.take("Dial")[0]!.dial, peer(self), codes.self_connect)
    return node
  }

  it("keeps checking an address that it does not advertise", () => {
    expect(answerFor(reachedItselfAt(balancer), 300, [self])).toBeGreaterThanOrEqual(19)
  })

  it("checks twice at a time and half as often, so that a round-robin load balancer leads it to another node", () => {
    const node = reachedItselfAt(balancer)
    const checks = Array.from({ length: 55 }, () => answerFor(node, 1, [self]))
    expect(checks.filter((count) => count > 0)).toEqual([2, 2, 2])
  })

  it("treats the first other node that answers as the listed peer, and dials it", () => {
    const node = reachedItselfAt(balancer)
    answerFor(node, 3, ["b@host"])
    expect(node.take("Dial")).toMatchObject([{ name: "b@host", address: addressOf("b@host") }])
    expect(node.state.targets.get("b@host")?.listed).toBe(true)
  })

  it("does not check an address that it advertises", () => {
    expect(answerFor(reachedItselfAt(addressOf(self)), 300, [self])).toBe(0)
  })
})

describe("the redial of a link that a load balancer has forwarded", () => {
  it("does not prove that the member is gone when another node answers", () => {
    const { link, node } = linkedThrough()
    node.close(link)
    const [redial, crossCheck] = node.take("Dial")
    node.welcome(redial!.dial, peer("b@host"), codes.name_mismatch)
    node.pass(2_000)
    expect(node.events()).toEqual(["Up a@host", "Suspected a@host"])
    expect(crossCheck?.address).toBe(addressOf("a@host"))
  })

  const unclearResults: Record<string, (node: Bench, dial: number) => unknown> = {
    "another node": (node, dial) => node.welcome(dial, peer("b@host"), codes.name_mismatch),
    "this node": (node, dial) => node.welcome(dial, peer(self), codes.self_connect),
    "a REJECT": (node, dial) => node.feed({ _tag: "DialRejected", dial, code: codes.busy, retryAfterMs: 0 }),
    "a failure": (node, dial) => node.feed({ _tag: "DialFailed", dial, failure: "failed" })
  }

  it.each(Object.keys(unclearResults).flatMap((result) => [0, 1_500].map((delay) => [result, delay] as const)))(
    "waits for the member's own address before it believes a witness, if it meets %s after %d ms",
    (result, delay) => {
      const { link, node } = linkedThrough()
      const witnesses = [node.accept(peer("w@host"))]
      node.events()
      node.close(link)
      const [redial, crossCheck] = node.take("Dial")
      node.pass(delay)
      unclearResults[result]!(node, redial!.dial)
      expect(witness({ node, witnesses }, 2_000, { verdict: "closed", ageMs: 0 })).toBeGreaterThan(0)
      expect(node.events()).toEqual(["Suspected a@host"])
      node.feed({ _tag: "DialFailed", dial: crossCheck!.dial, failure: "refused" })
      expect(node.events()).toEqual(["Down(closed) a@host"])
    }
  )

  const results: typeof unclearResults = {
    ...unclearResults,
    "a refusal": (node, dial) => node.feed({ _tag: "DialFailed", dial, failure: "refused" }),
    "no machine": (node, dial) => node.feed({ _tag: "DialFailed", dial, failure: "failed", isUnreachable: true }),
    "the member": (node, dial) => node.welcome(dial, peer("a@host"), codes.already_connected),
    "a busy process": () => {}
  }

  it.each([[[0, 1]], [[1, 0]]])(
    "only shows a crash if it is refused, and the member's own address doesn't lead to it, in the order %j",
    (order) => {
      const pairs = Object.keys(results).flatMap((one) => Object.keys(results).map((other) => [one, other]))
      const fatal = pairs.filter((pair) => {
        const { link, node } = linkedThrough()
        node.close(link)
        const dials = node.take("Dial")
        for (const index of order) results[pair[index]!]!(node, dials[index]!.dial)
        node.pass(4_000)
        return node.stateOf("a@host") === "down"
      })
      expect(fatal).toEqual(["another node", "this node", "a refusal", "no machine"].map((own) => ["a refusal", own]))
    }
  )

  it("limits the knock at the member's own address to the grace, so that a crash behind a port mapping is noticed in it", () => {
    const { link, node } = linkedThrough()
    node.close(link)
    const [redial, crossCheck] = node.take("Dial")
    expect(redial?.answerWithin).toBeUndefined()
    expect(crossCheck?.answerWithin).toBeLessThan(node.state.times.lossGrace)
  })

  it.each([0, 1_000])(
    "gives a member that can't be dialed the grace to dial this node, if the results take %d ms",
    (delay) => {
      const { link, node } = linkedThrough()
      node.close(link)
      const [redial, crossCheck] = node.take("Dial")
      node.pass(delay)
      results["a refusal"]!(node, redial!.dial)
      results["no machine"]!(node, crossCheck!.dial)
      expect(node.stateOf("a@host")).toBe(delay === 0 ? "suspect" : "down")
      node.pass(750)
      expect(node.events().at(-1)).toBe("Down(closed) a@host")
    }
  )

  it("is followed by an ordinary dial of the member's own address if the knocks there get no answer", () => {
    const { link, node } = linkedThrough()
    node.close(link)
    results["no machine"]!(node, node.take("Dial")[1]!.dial)
    node.pass(1_500)
    expect(node.take("Dial")).toMatchObject([{ address: addressOf("a@host"), knocksFirst: false }])
  })

  it("needs no cross-check if the member advertises a host name of that address", () => {
    const { link, node } = linkedThrough()
    discover(node, addressOf("a@host"))
    node.feed({ _tag: "Resolved", address: addressOf("a@host"), addresses: [balancer] })
    node.close(link)
    expect(node.answerDials("refused")).toHaveLength(1)
    expect(node.stateOf("a@host")).toBe("down")
  })

  it("outweighs a witness if the member answers that it still has the link", () => {
    const { link, node } = linkedThrough()
    const witnesses = [node.accept(peer("w@host"))]
    node.events()
    node.close(link)
    node.welcome(node.take("Dial")[0]!.dial, peer("a@host"), codes.already_connected)
    expect(witness({ node, witnesses }, 2_000, { verdict: "closed", ageMs: 0 })).toBeGreaterThan(0)
    expect(node.events()).toEqual(["Suspected a@host"])
    witness({ node, witnesses }, 5_000, { verdict: "closed", ageMs: 0 })
    expect(node.events()).toEqual(["Down(timeout) a@host"])
  })

  it("lets a crash soon after such an answer be reported at once", () => {
    const { link, node } = linkedThrough()
    node.close(link)
    node.welcome(node.take("Dial")[0]!.dial, peer("a@host"), codes.already_connected)
    const next = node.accept(peer("a@host"))
    node.pass(1_200)
    node.events()
    node.close(next)
    node.answerDials("refused")
    expect(node.events()).toEqual(["Down(closed) a@host"])
  })

  it("does not dial the member's own address twice, which would delay the next dial of the load balancer", () => {
    const { link, node } = linkedThrough()
    node.close(link)
    node.pass(1_500)
    const [redial] = node.take("Dial")
    node.feed({ _tag: "DialFailed", dial: redial!.dial, failure: "failed" })
    expect(node.take("Dial")).toEqual([])
  })

  it("causes no warning about equal addresses when it comes back to this node", () => {
    const { link, node } = linkedThrough()
    node.close(link)
    node.welcome(node.take("Dial")[0]!.dial, peer(self), codes.self_connect)
    expect(logged(node)).toEqual([])
  })

  it("is accompanied by a dial of the member's own address while it gets no answer", () => {
    const { link, node } = linkedThrough()
    node.close(link)
    node.pass(1_500)
    expect(node.take("Dial").map(({ address }) => address)).toEqual([balancer, addressOf("a@host")])
  })

  it("goes to the member's own address once the node knows of the load balancer", () => {
    const { link, node } = linkedThrough()
    answerFor(node, 19, [self, "a@host"])
    node.close(link)
    expect(node.take("Dial").map(({ address }) => address)).toEqual([addressOf("a@host")])
  })
})
