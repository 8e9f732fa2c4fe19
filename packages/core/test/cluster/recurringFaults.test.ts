import { describe, expect, it } from "vitest"
import { RecurringFaults } from "../../src/cluster/internal/node/recurringFaults.ts"
import type { MemberEvent, MemberView } from "../../src/protocol/node/base/inputsAndOutputs.ts"

const fixture = () => {
  const levels = new Set<string>()
  const faults = new RecurringFaults({ writeLimited: (level) => Boolean(levels.add(level)) })
  let [now, runs] = [0, 0]
  const emit = (_tag: string, member: MemberView) => faults.onEvent({ _tag, member } as MemberEvent, now)
  const start = (name?: string) => {
    const instance = String(++runs).padStart(8, "0")
    const member = { name: `${name ?? `node-${instance}`}@web-1`, instance, generation: now } as MemberView
    emit("Up", member)
    return member
  }
  const pass = (seconds: number) => (now += seconds * 1_000)
  return { faults, levels, emit, start, pass, causes: () => faults.list(now).map(({ cause }) => cause) }
}

describe.each(["fixed", "generated"])("a host whose four workers have %s names", (names) => {
  it.each([
    { end: "Down", times: 2, every: 10, level: undefined },
    { end: "Down", times: 3, every: 10, level: "Warn" },
    { end: "Down", times: 3, every: 200, level: "Warn" },
    { end: "Down", times: 9, every: 400, level: undefined },
    { end: "Left", times: 3, every: 10, level: "Info" },
    { end: "Left", times: 9, every: 90, level: undefined }
  ])("is reported at the level $level if each is $end $times times, $every s apart", ({ end, every, level, times }) => {
    const { causes, emit, levels, pass, start } = fixture()
    const startWorker = (index: number) => start(names === "fixed" ? `worker-${index}` : undefined)
    const workers = [0, 1, 2, 3].map(startWorker)
    for (let turn = 0; turn < 4 * times; turn++) {
      pass(every / 4)
      emit(end, workers[turn % 4]!)
      workers[turn % 4] = startWorker(turn % 4)
    }
    expect([[...levels], causes()]).toEqual(level ? [[level], workers.map(() => "keeps_restarting")] : [[], []])
    pass(600)
    expect(causes()).toEqual([])
  })
})

describe("the recurring faults of a node", () => {
  it("have a member that keeps returning from splits as a breaking link, until it leaves", () => {
    const { causes, emit, faults, pass, start } = fixture()
    const member = start()
    const seen = [5, 0.1, 5, 5].map((seconds) => {
      emit("Down", member)
      emit("Up", member)
      faults.onGap(member.instance, pass(seconds))
      return causes()
    })
    expect(seen).toEqual([[], [], [], ["link_keeps_breaking"]])
    emit("Left", member)
    expect(causes()).toEqual([])
  })

  it.each([
    ["have an app that keeps failing with a backoff", "web", 1],
    ["lack a script that has run several times", undefined, 0]
  ])("%s", (_, name, count) => {
    const { causes, emit, pass, start } = fixture()
    for (const delay of [20, 40, 80, 160]) {
      pass(delay)
      emit("Left", start(name))
    }
    expect(causes()).toHaveLength(count)
  })

  it("lack a server that starts on a host where scripts have run, also after one crash", () => {
    const { causes, emit, pass, start } = fixture()
    for (let scripts = 0; scripts < 8; scripts++) {
      const script = start()
      pass(2)
      emit("Left", script)
    }
    const server = start()
    pass(5)
    expect(causes()).toEqual([])
    emit("Down", server)
    start()
    expect(causes()).toEqual([])
  })

  it("have a registry that answers lookups, but has not listed the node for ten seconds", () => {
    const { faults, pass } = fixture()
    const seen = ["READONLY", "READONLY", "READONLY", undefined].map((problem) => {
      faults.onAnnounced("redis", problem, pass(5))
      faults.onLookup("redis", false, pass(0))
      return faults.list(pass(0)).map(({ detail }) => detail)
    })
    expect(seen).toEqual([[], [], [expect.stringContaining("READONLY")], []])
  })

  it("have a discovery source from ten seconds of failures until its next success", () => {
    const { causes, faults, pass } = fixture()
    const seen = [true, true, true, false, true].map((hasFailed) => {
      faults.onLookup("dns", hasFailed, pass(5))
      return causes().length
    })
    expect(seen).toEqual([0, 0, 1, 0, 0])
  })
})
