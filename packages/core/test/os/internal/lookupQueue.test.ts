import { seeds } from "@gc/harness/size"
import { afterEach, beforeEach, describe, expect, it, vi } from "vitest"
import { LookupQueue } from "../../../src/os/internal/lookupQueue.ts"

const sleep = (millis: number) => new Promise((resolve) => setTimeout(resolve, millis))

/** A queue in front of a resolver that takes `delay` for the names in `zone`, and times out after 10 seconds for all others. */
const fixture = ({ delay = 2, isProbed = (_host: string): boolean => true } = {}) => {
  const zone = new Map<string, string>()
  const counts = { running: 0, most: 0, lookups: 0, probes: 0 }
  const queue = new LookupQueue(async (hosts) => {
    counts.probes++
    await sleep(300)
    return new Set(hosts.filter((host) => zone.has(host) && isProbed(host)))
  })
  const ask = (host: string) => {
    const asked: { answer?: string } = {}
    const run = async () => {
      counts.lookups++
      counts.most = Math.max(counts.most, ++counts.running)
      const address = zone.get(host)
      await sleep(address === undefined ? 10_000 : delay)
      counts.running--
      if (address === undefined) throw new Error("timed out")
      return [{ address, family: 4 }]
    }
    queue.lookUp(host, 0, run).then(
      ([first]) => (asked.answer = first!.address),
      (error: Error) => (asked.answer = error.message)
    )
    return asked
  }
  return { ask, counts, zone }
}

const names = (count: number) => Array.from({ length: count }, (_, index) => `web-${index}`)
const pass = (millis: number) => vi.advanceTimersByTimeAsync(millis)

describe("LookupQueue", () => {
  beforeEach(
    () =>
      void vi.useFakeTimers({ toFake: ["setTimeout", "clearTimeout", "setInterval", "setImmediate", "performance"] })
  )
  afterEach(() => void vi.useRealTimers())

  it.each(seeds(20, 500))(
    "runs one lookup at a time, and a working name waits for one dead name at most (seed %i)",
    async (seed) => {
      let state = seed * 7_919
      const below = (limit: number) => (state = (state * 48_271) % 2_147_483_647) % limit
      const { ask, counts, zone } = fixture()
      const others = names(1 + below(20))
      for (const host of others) {
        if (below(2) === 0) zone.set(host, "10.0.0.9")
        setInterval(() => ask(host), 1_000 + below(5_000))
      }
      await pass(below(30_000))
      zone.clear()
      await pass(below(30_000))
      zone.set("good", "10.0.0.1")
      const first = ask("good")
      await pass(11_000)
      expect(first.answer).toBe("10.0.0.1")
      await pass(below(30_000))
      zone.set("good", "10.0.0.2")
      const again = ask("good")
      await pass(1_000)
      expect(again.answer).toMatch(/^10\.0\.0\.[12]$/)
      await pass(11_000)
      const moved = ask("good")
      await pass(1_000)
      expect(moved.answer).toBe("10.0.0.2")
      expect(counts.most).toBe(1)
    }
  )

  it.each(seeds(25, 500))("looks up every name within one round, whatever the others are (seed %i)", async (seed) => {
    let state = seed * 7_919
    const below = (limit: number) => (state = (state * 48_271) % 2_147_483_647) % limit
    const quick = [2, 30, 400][below(3)]!
    const times = { working: quick, unseen: quick, slow: 1_000 + below(3_000), absent: quick, dead: 10_000 }
    const most = {
      working: 4_000 / Math.max(quick, 30),
      unseen: 5,
      slow: 5,
      absent: 8_000 / Math.max(quick, 40),
      dead: 4
    }
    const hosts = Object.entries(most).flatMap(([kind, limit]) =>
      Array.from({ length: below(3) === 0 ? 0 : below(Math.ceil(limit)) }, (_, index) => `${kind}-${index}`)
    )
    hosts.push("working-last")
    const kindOf = (host: string) => host.split("-")[0] as keyof typeof times
    const timeOf = (...kinds: ReadonlyArray<string>) =>
      hosts.reduce((sum, host) => sum + (kinds.includes(kindOf(host)) ? times[kindOf(host)] : 0), 0)
    const queue = new LookupQueue(async (some) => {
      await sleep(300)
      return new Set(some.filter((host) => kindOf(host) === "working"))
    })
    const waitingSince = new Map<string, number>()
    let longest = { any: 0, seen: 0 }
    const noteWait = (host: string) => {
      const waited = performance.now() - waitingSince.get(host)!
      longest = {
        any: Math.max(longest.any, waited),
        seen: Math.max(longest.seen, kindOf(host) === "working" ? waited : 0)
      }
    }
    const ask = (host: string) => {
      if (!waitingSince.has(host)) waitingSince.set(host, performance.now())
      const run = async () => {
        noteWait(host)
        await sleep(times[kindOf(host)])
        waitingSince.delete(host)
        if (kindOf(host) === "absent") throw Object.assign(new Error("absent"), { code: "ENOTFOUND" })
        if (kindOf(host) === "dead") throw new Error("timed out")
        return [{ address: "10.0.0.1", family: 4 }]
      }
      queue.lookUp(host, 0, run).catch(() => {})
    }
    // Most names are listed from the start, and the others later.
    for (const host of hosts
      .map((each) => [below(1_000), each] as const)
      .toSorted(([a], [b]) => a - b)
      .map(([, each]) => each))
      setTimeout(() => (ask(host), setInterval(() => ask(host), 5_000)), below(4) === 0 ? below(30_000) : 0)
    const probing = 300 * Math.ceil(hosts.length / 64) + 50
    const found = timeOf("working", "unseen", "slow")
    // In a round, every name has one turn, and those that work have another at the start and after each timeout.
    const round = timeOf(...Object.keys(times)) + (1 + timeOf("dead") / times.dead) * (probing + found)
    await pass(30_000 + 2 * round)
    for (const host of waitingSince.keys()) noteWait(host)
    expect(longest.any).toBeLessThanOrEqual(round)
    expect(longest.seen).toBeLessThanOrEqual(
      timeOf("absent") + 2 * (probing + found) + Math.min(timeOf("dead"), times.dead)
    )
  })

  it("says that a name doesn't exist without a wait behind the others, and that a name is only queued", async () => {
    const queue = new LookupQueue(async () => new Set())
    const run = () => sleep(400).then(() => Promise.reject(Object.assign(new Error("absent"), { code: "ENOTFOUND" })))
    for (const host of names(30)) queue.lookUp(host, 0, run).catch(() => {})
    await pass(6_000)
    const since = performance.now()
    const code = queue.lookUp("web-0", 0, run).catch((error) => error.code)
    await pass(60)
    expect([await code, queue.wasStaleSince("web-0", since)]).toEqual(["ENOTFOUND", true])
    expect(["web-0", "web-29"].map((host) => queue.statusOf(host))).toEqual(["absent", "queued"])
  })

  it("returns the last addresses of a single name whose own lookup is slow", async () => {
    const { ask, zone } = fixture({ delay: 5_100 })
    zone.set("seed", "10.0.0.1")
    ask("seed")
    await pass(6_000)
    const asked = ask("seed")
    await pass(1_100)
    expect(asked.answer).toBe("10.0.0.1")
  })

  it("starts a new list with its working name", async () => {
    const { ask, zone } = fixture()
    zone.set("web-5", "10.0.0.1")
    const last = names(6).map(ask)[5]
    await pass(400)
    expect(last?.answer).toBe("10.0.0.1")
  })

  it("waits for fresh addresses behind a name that works", async () => {
    const { ask, zone } = fixture({ delay: 200 })
    for (const address of ["10.0.0.1", "10.0.0.2"]) {
      for (const host of names(2)) zone.set(host, address)
      const second = names(2).map(ask)[1]
      await pass(5_000)
      expect(second?.answer).toBe(address)
    }
  })

  it("returns the last addresses immediately behind a dead name, even after a timeout of their own name", async () => {
    const { ask, zone } = fixture()
    zone.set("good", "10.0.0.1")
    ask("good")
    await pass(100)
    zone.clear()
    ask("good")
    await pass(11_000)
    ask("dead")
    await pass(2_000)
    const asked = ask("good")
    await pass(60)
    expect(asked.answer).toBe("10.0.0.1")
  })

  it("shares lookups, returns fresh addresses and stops probing while all names work", async () => {
    const { ask, counts, zone } = fixture()
    for (const address of ["10.0.0.1", "10.0.0.2", "10.0.0.3"]) {
      for (const host of names(3)) zone.set(host, address)
      const asked = [...names(3), ...names(3)].map(ask)
      await pass(5_000)
      expect(new Set(asked.map(({ answer }) => answer))).toEqual(new Set([address]))
    }
    expect(counts).toMatchObject({ lookups: 9, probes: 1 })
  })

  it("reaches a name that no probe sees, even if all lookups are slow", async () => {
    const { ask, zone } = fixture({ delay: 5_000, isProbed: (host) => host !== "web.local" })
    for (const host of [...names(3), "web.local"]) zone.set(host, "10.0.0.1")
    setInterval(() => names(3).map(ask), 1_000)
    await pass(2_000)
    const asked = ask("web.local")
    await pass(25_000)
    expect(asked.answer).toBe("10.0.0.1")
  })

  it("ends every wait, and drops the lookups that nobody asks for any more", async () => {
    const { ask, counts } = fixture()
    const last = names(100).map(ask)[99]
    await pass(61_000)
    expect(last?.answer).toContain("cannot look up web-99")
    await pass(1_000_000)
    expect(counts.lookups).toBeLessThan(15)
  })
})
