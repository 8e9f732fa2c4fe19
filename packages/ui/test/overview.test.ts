import { assert, describe, it } from "@effect/vitest"
import * as Address from "@gc/core/Address"
import type { ClusterEvent } from "@gc/core/ClusterEvent"
import { DiscoveryError, LookupTimeout } from "@gc/core/Discovery"
import type { Member } from "@gc/core/Member"
import type { Activity } from "@gc/core/Observer"
import * as NodeName from "@gc/core/NodeName"
import * as Peer from "@gc/core/Peer"
import { Reason } from "@gc/core/unstable/Errors"
import { changes } from "../src/internal/changes.ts"
import { Overview } from "../src/internal/overview.ts"

const closed = `${Reason.explain("closed").detail}.`

const member = (name: string, life = 1, more: Partial<Member> = {}): Member => ({
  name: NodeName.make(`${name}@${name}`),
  instance: String(life).padStart(32, "0"),
  generation: life,
  addresses: [Address.make("tls", name, 4370)],
  metadata: {},
  state: "alive",
  self: false,
  ...more
})

const up = (name: string, life = 1, more?: Partial<Member>): ClusterEvent => ({
  _tag: "Up",
  member: member(name, life, more)
})

/** Nodes that have reported each other as members. */
const meshOf = (...names: ReadonlyArray<string>): Overview => {
  const overview = new Overview()
  for (const by of names) {
    for (const name of names) overview.onEvent(`${by}@${by}`, up(name), 0)
    overview.onEvent(`${by}@${by}`, { _tag: "Synced" }, 0)
  }
  overview.onListed(
    "static",
    names.map((name) => Peer.fromAddress(Address.make("tcp", name, 4370)))
  )
  overview.onPeers(`${names[0]}@${names[0]}`, [])
  overview.state(0)
  return overview
}

const down = (name: string, reason: "closed" | "timeout"): ClusterEvent => ({
  _tag: "Down",
  member: member(name),
  reason
})

describe("the overview of all reports", () => {
  it("reports no differences between the nodes' views if all nodes see each other", () => {
    const { state, until } = meshOf("a", "b", "c").state(1)
    assert.deepStrictEqual(Object.keys(state.nodes), ["a@a", "b@b", "c@c"])
    assert.deepStrictEqual({ ...state.views["a@a"]?.differs }, {})
    assert.deepStrictEqual([Object.keys(state.absent), state.happened, until], [[], [], Infinity])
  })

  it("shows a disagreement as unknown for 2.5 seconds, but a node that is silent to the server too at once", () => {
    const overview = meshOf("a", "b", "c")
    overview.onEvent("a@a", down("b", "timeout"), 1_000)
    overview.onEvent("a@a", { _tag: "Suspected", member: member("c", 1, { state: "suspect" }) }, 1_000)
    overview.onEvent("c@c", { _tag: "Silent" }, 1_000)
    const first = overview.state(1_000)
    assert.deepStrictEqual(
      [{ ...first.state.views["a@a"]?.differs }, first.until],
      [{ "b@b": "unknown", "c@c": "suspect" }, 3_500]
    )
    assert.deepStrictEqual(
      { ...overview.state(3_500).state.views["a@a"]?.differs },
      { "b@b": "unseen", "c@c": "suspect" }
    )
    overview.onEvent("a@a", up("b"), 4_000)
    assert.deepStrictEqual({ ...overview.state(4_000).state.views["a@a"]?.differs }, { "c@c": "suspect" })
  })

  it("shows a paused process as down, not as cut off, although it last saw all others", () => {
    const overview = meshOf("a", "b", "c")
    overview.onEvent("c@c", { _tag: "Silent" }, 3_000)
    for (const by of ["a", "b"]) overview.onEvent(`${by}@${by}`, down("c", "timeout"), 6_000)
    const { state } = overview.state(9_000)
    assert.deepStrictEqual(
      [Object.keys(state.nodes), Object.keys(state.views)],
      [
        ["a@a", "b@b"],
        ["a@a", "b@b"]
      ]
    )
    assert.strictEqual(state.absent["c@c"]?.was, "down")
    assert.deepStrictEqual(state.absent["c@c"]?.sources, ["static"])
    overview.onEvent("c@c", { _tag: "Heard" }, 10_000)
    for (const by of ["a", "b"]) overview.onEvent(`${by}@${by}`, up("c"), 10_100)
    const back = overview.state(10_100).state
    assert.deepStrictEqual([Object.keys(back.nodes).length, Object.keys(back.absent)], [3, []])
  })

  it("merges reports of one change, and changes of several nodes at the same time", () => {
    const overview = meshOf("a", "b", "c", "d")
    for (const by of ["a", "b"]) {
      overview.onEvent(`${by}@${by}`, down("c", "closed"), 1_000)
      overview.onEvent(`${by}@${by}`, down("d", "closed"), 1_500)
    }
    for (const name of ["c@c", "d@d"]) overview.onLinkEnd(name, false, 1_500)
    const before = overview.state(2_000).state
    assert.deepStrictEqual(
      before.happened.map(({ by, kind, nodes, why }) => [kind, by, nodes, why]),
      [["down", 2, ["c@c", "d@d"], closed]]
    )
    overview.onEvent("a@a", up("c", 2, { appVersion: "2.0.0" }), 9_000)
    const now = overview.state(9_000).state
    assert.deepStrictEqual(
      changes(before, now, 9_000)?.happened?.map(({ kind, why }) => [kind, why]),
      [["restarted", "now running version 2.0.0 instead of an unspecified version"]]
    )
    assert.isUndefined(changes(now, now, 9_001))
  })

  it("shows a restart even if the restarted node reports itself first", () => {
    const overview = meshOf("a", "b", "c")
    overview.onLinkEnd("c@c", false, 1_000)
    for (const by of ["a@a", "b@b"]) overview.onEvent(by, down("c", "closed"), 1_000)
    overview.state(1_000)
    overview.onEvent("c@c", up("c", 2, { appVersion: "2.0.0" }), 5_000)
    overview.onEvent("a@a", up("c", 2, { appVersion: "2.0.0" }), 5_100)
    const { happened } = overview.state(5_200).state
    assert.deepStrictEqual(
      happened.map(({ kind, why }) => [kind, why]),
      [
        ["down", closed],
        ["restarted", "now running version 2.0.0 instead of an unspecified version"]
      ]
    )
  })

  it("shows no event for the members that a new node learns about", () => {
    const overview = meshOf("a", "b")
    overview.onEvent("c@c", up("c"), 1_000)
    overview.onEvent("c@c", { _tag: "Synced" }, 1_000)
    for (const name of ["a", "b"]) overview.onEvent("c@c", up(name), 1_100)
    assert.deepStrictEqual(overview.state(1_200).state.happened, [])
    overview.onEvent("a@a", up("c"), 1_200)
    overview.onEvent("a@a", down("b", "timeout"), 2_000)
    overview.onEvent("a@a", up("b"), 9_000)
    assert.deepStrictEqual(
      overview.state(9_000).state.happened.map(({ kind, nodes }) => [kind, nodes]),
      [
        ["dropped", ["b@b"]],
        ["reachable", ["b@b"]]
      ]
    )
  })

  it("has the reason why a node does not see another, and the time of the next dial", () => {
    const overview = meshOf("a", "b", "c")
    assert.deepStrictEqual(overview.witnesses(), [])
    overview.onEvent("a@a", down("b", "timeout"), 1_000)
    for (const by of ["a", "b"]) overview.onEvent(`${by}@${by}`, down("c", "closed"), 1_000)
    overview.onLinkEnd("c@c", false, 1_000)
    overview.state(1_000)
    assert.deepStrictEqual(overview.witnesses(), ["a@a"])
    const waiting = { sources: ["static"], state: "waiting", since: 1_000, nextTryAt: 5_000 } as const
    const failure = { at: 2_000, reason: "no_answer", detail: "no answer", remedy: "open the port" } as const
    overview.onPeers("a@a", [
      { ...waiting, name: member("b").name, addresses: [], failure },
      { ...waiting, addresses: member("c").addresses }
    ])
    const { state, until } = overview.state(3_500)
    assert.deepStrictEqual(state.views["a@a"]?.obstacles?.["b@b"], {
      why: `${Reason.explain("no_answer").detail}.`,
      remedy: "open the port"
    })
    assert.deepStrictEqual([state.absent["c@c"]?.nextTryAt, until], [5_000, 5_000])
    const dialed = overview.state(5_000)
    assert.deepStrictEqual([dialed.state.absent["c@c"]?.nextTryAt, dialed.until], [5_000, 12_000])
    assert.isUndefined(overview.state(12_000).state.absent["c@c"]?.nextTryAt)
  })

  it("withdraws an event that was merged into another by sending it again without nodes", () => {
    const overview = meshOf("a", "b", "c", "d")
    overview.onEvent("a@a", down("c", "closed"), 1_000)
    overview.onEvent("b@b", down("c", "closed"), 1_000)
    overview.onEvent("a@a", down("d", "closed"), 1_100)
    const before = overview.state(1_200).state
    assert.lengthOf(before.happened, 2)
    overview.onEvent("b@b", down("d", "closed"), 1_300)
    const told = changes(before, overview.state(1_300).state, 1_300)?.happened
    assert.deepStrictEqual(
      told?.map(({ id, nodes }) => [id, nodes]),
      [
        [1, ["c@c", "d@d"]],
        [2, []]
      ]
    )
  })

  it("shows why a node that left and restarted with another cookie cannot join", () => {
    const overview = meshOf("a", "b")
    overview.onLinkEnd("b@b", true, 1_000)
    overview.onEvent("a@a", { _tag: "Left", member: member("b") }, 1_000)
    assert.strictEqual(overview.state(1_000).state.absent["b@b"]?.was, "left")
    const [missing] = overview.missing()
    const fails = (reason: "refused" | "wrong_cookie") => {
      const step = { step: "authenticate", ok: false, detail: "no", reason } as const
      overview.onDiagnosis(missing!, { peer: "b@b", address: undefined, ok: false, steps: [step] }, 2_000)
      return overview.state(2_000).state.absent["b@b"]
    }
    assert.strictEqual(fails("refused")?.was, "left")
    assert.deepInclude(fails("wrong_cookie"), { was: "never", why: `${Reason.explain("wrong_cookie").detail}.` })
  })

  it("shows a listed peer that cannot join, with the reason, until no source lists it", () => {
    const overview = meshOf("a", "b")
    const stranger = Peer.fromAddress(Address.make("tcp", "10.0.0.9", 4370))
    overview.onListed("dns", [stranger])
    const [missing] = overview.missing()
    assert.deepStrictEqual(missing, { key: "10.0.0.9:4370", peer: stranger })
    const step = {
      step: "authenticate",
      ok: false,
      detail: "its proof is wrong",
      reason: "wrong_cookie",
      remedy: "compare"
    } as const
    overview.onDiagnosis(missing!, { peer: "tcp://10.0.0.9:4370", address: undefined, ok: false, steps: [step] }, 1_000)
    const { absent } = overview.state(1_000).state
    assert.deepStrictEqual(
      { ...absent },
      {
        "10.0.0.9:4370": {
          was: "never",
          since: 1_000,
          why: `${Reason.explain("wrong_cookie").detail}.`,
          remedy: "compare",
          detail: "its proof is wrong",
          sources: ["dns"],
          addresses: ["tcp://10.0.0.9:4370"]
        }
      }
    )
    overview.onListed("dns", [])
    assert.deepStrictEqual(Object.keys(overview.state(2_000).state.absent), [])
  })

  it("diagnoses the initial peers only until a source lists others", () => {
    const overview = new Overview()
    const first = Peer.fromAddress(Address.make("tcp", "a", 4370))
    assert.isTrue(overview.listFirst([first]))
    assert.deepStrictEqual(overview.missing(), [{ key: "a:4370", peer: first }])
    overview.onListed("static", [Peer.fromAddress(Address.make("tcp", "b", 4370))])
    assert.deepStrictEqual(
      overview.missing().map(({ key }) => key),
      ["b:4370"]
    )
    assert.isFalse(overview.listFirst([first]))
  })

  it("gives a source a minute to notice that a node has left", () => {
    const overview = meshOf("a", "b")
    overview.onEvent("a@a", { _tag: "Left", member: member("b") }, 1_000)
    overview.onLinkEnd("b@b", true, 1_000)
    const { state, until } = overview.state(60_999)
    assert.deepInclude(state.absent["b@b"], { was: "left", why: "it left the cluster.", sources: [] })
    assert.strictEqual(until, 61_000)
    assert.deepInclude(overview.state(until).state.absent["b@b"], { was: "left", sources: ["static"] })
  })

  it("forgets a node ten seconds after it left, unless a source lists it", () => {
    const overview = meshOf("a", "b")
    overview.onListed("static", [])
    overview.onEvent("a@a", { _tag: "Left", member: member("b") }, 1_000)
    overview.onLinkEnd("b@b", true, 1_000)
    const { state, until } = overview.state(1_000)
    assert.deepStrictEqual([state.absent["b@b"]?.was, until], ["left", 11_000])
    assert.deepStrictEqual(Object.keys(overview.state(11_000).state.absent), [])
  })
})

describe("the events of the overview", () => {
  const update = (overview: Overview, name: string, metadata: Member["metadata"], at: number) => {
    for (const by of ["a@a", "b@b"])
      overview.onEvent(by, { _tag: "Updated", member: member(name, 1, { metadata }) }, at)
    return overview.state(at).state
  }

  it("name the new leader of a job and the one before it, instead of their changes of metadata", () => {
    const overview = meshOf("a", "b")
    update(overview, "a", { "oldest.digest": "1 runs" }, 1_000)
    update(overview, "b", { "oldest.digest": "2 idle" }, 2_000)
    update(overview, "a", {}, 3_000)
    const { happened } = update(overview, "b", { "oldest.digest": "2 runs" }, 4_000)
    assert.deepStrictEqual(
      happened.map(({ from, job, kind, nodes }) => [kind, nodes, job, from]),
      [
        ["leader", ["a@a"], "digest", undefined],
        ["leader", ["b@b"], "digest", "a@a"]
      ]
    )
  })

  it.each([
    ["a", ["a@a", "b@b", "a@a"]],
    ["b", ["a@a", "b@b"]]
  ])("end with the leader that stays after there have been two, if that is %s", (stays, expected) => {
    const overview = meshOf("a", "b")
    const runs = { "oldest.digest": "1 runs" }
    update(overview, "a", runs, 10_000)
    update(overview, "a", {}, 20_000)
    update(overview, "b", runs, 30_000)
    update(overview, "a", runs, 40_000)
    const { happened } = update(overview, stays === "a" ? "b" : "a", {}, 50_000)
    assert.deepStrictEqual(
      happened.flatMap(({ nodes }) => nodes),
      expected
    )
  })

  it("keep the number of members of their time", () => {
    const overview = meshOf("a", "b")
    overview.onEvent("a@a", down("b", "closed"), 1_000)
    for (const name of ["c", "d", "e"]) overview.onEvent("a@a", up(name), 9_000)
    assert.deepInclude(overview.state(9_000).state.happened[0], { kind: "dropped", by: 1, among: 2 })
  })

  it("have the same time as the problem, although the nodes report at different times", () => {
    const overview = meshOf("a", "b", "c")
    overview.onEvent("c@c", { _tag: "Silent" }, 1_000)
    overview.onEvent("a@a", down("c", "timeout"), 5_000)
    overview.state(5_000)
    overview.onEvent("b@b", down("c", "timeout"), 9_000)
    const { absent, happened } = overview.state(9_000).state
    assert.deepStrictEqual([absent["c@c"]?.since, happened.map(({ at }) => at)], [5_000, [5_000]])
  })

  it("include a change of the app's own metadata", () => {
    const { happened, nodes } = update(meshOf("a", "b"), "a", { zone: "eu", "call.price": "1" }, 1_000)
    assert.deepStrictEqual([happened.map(({ kind }) => kind), nodes["a@a"]?.appKeys], [["updated"], ["zone"]])
  })

  it("start with the five latest start times of nodes, and don't announce leaders that already existed", () => {
    const overview = new Overview()
    const starts = { a: 10_000, b: 20_000, c: 30_000, d: 40_000, e: 50_000, f: 60_000, g: 61_000 }
    const leader = { metadata: { "oldest.digest": "1 runs" } }
    for (const [name, at] of Object.entries(starts))
      overview.onEvent("a@a", up(name, at, name === "a" ? leader : {}), 90_000)
    overview.onEvent("a@a", { _tag: "Synced" }, 90_000)
    const { state } = overview.state(90_000)
    assert.deepStrictEqual(
      state.starts.map(({ nodes }) => nodes.join()),
      ["b@b", "c@c", "d@d", "e@e", "f@f,g@g"]
    )
    assert.deepStrictEqual(state.happened, [])
  })
})

describe("a node that no other node is left to report", () => {
  const events = (overview: Overview, at: number) =>
    overview.state(at).state.happened.map(({ kind, why }) => [kind, why])

  const refuseAt = (overview: Overview, host: string) => {
    const steps = [{ step: "connect", ok: false, detail: "no", reason: "refused" }] as const
    const peer = Peer.fromAddress(Address.make("tcp", host, 4370))
    overview.onDiagnosis({ key: "a@a", peer }, { peer: host, address: undefined, ok: false, steps }, 2_000)
    return overview.state(2_000).state.absent["a@a"]?.was
  }

  it("is only down once the address at which it was reached refuses connections", () => {
    const overview = meshOf("a")
    overview.onReached("a@a", Peer.fromAddress(member("a").addresses[0]!))
    overview.onLinkEnd("a@a", false, 1_000)
    assert.deepStrictEqual(events(overview, 1_000), [])
    assert.strictEqual(refuseAt(overview, "a"), "down")
    assert.deepStrictEqual(events(overview, 2_000), [["down", closed]])
  })

  it("stays unknown if another address refuses connections", () => {
    const overview = meshOf("a")
    overview.onLinkEnd("a@a", false, 1_000)
    overview.state(1_000)
    assert.strictEqual(refuseAt(overview, "advertised"), "unknown")
  })

  it("gets an event when it has been silent for a while, and another when it responds again", () => {
    const overview = meshOf("a")
    overview.onEvent("a@a", { _tag: "Silent" }, 1_000)
    assert.deepStrictEqual(events(overview, 1_000), [])
    overview.state(3_500)
    overview.onEvent("a@a", { _tag: "Heard" }, 4_000)
    assert.deepStrictEqual(events(overview, 4_000), [
      ["lost", undefined],
      ["regained", undefined]
    ])
  })

  it("isn't taken for down while its first report is arriving", () => {
    const overview = new Overview()
    overview.onEvent("a@a", up("a"), 0)
    assert.deepStrictEqual([Object.keys(overview.state(0).state.absent), events(overview, 0)], [[], []])
  })
})

describe("a node that was gone before the server began to watch", () => {
  const now = 70_000
  const former = {
    name: member("b").name,
    addresses: member("b").addresses,
    sources: [],
    state: "waiting",
    since: 1_000,
    isMissed: true,
    ended: "down"
  } as const

  /** Lets the diagnosis of every missing peer fail, and returns the state. */
  const refuse = (overview: Overview, at = now) => {
    const steps = [{ step: "connect", ok: false, detail: "no", reason: "refused" }] as const
    overview.state(at)
    for (const each of overview.missing())
      overview.onDiagnosis(each, { peer: each.key, address: undefined, ok: false, steps }, at)
    return overview.state(at).state
  }

  it.each([
    ["by its address", [Peer.fromAddress(member("b").addresses[0]!)]],
    ["by its name", [{ name: member("b").name, address: member("b").addresses[0] }]],
    ["nowhere", []]
  ])("is down since the time that a member remembers, if it is listed %s", (_, listed) => {
    const overview = new Overview()
    overview.onEvent("a@a", up("a"), now)
    overview.onEvent("a@a", { _tag: "Synced" }, now)
    overview.onListed("static", listed)
    assert.deepStrictEqual(Object.keys(refuse(overview).absent), [])
    assert.deepStrictEqual(overview.witnesses(), ["a@a"])
    overview.onPeers("a@a", [former])
    assert.isFalse(overview.isSurveyed)
    const { absent, happened } = refuse(overview)
    assert.deepStrictEqual(Object.keys(absent), ["b@b"])
    assert.deepInclude(absent["b@b"], { was: "down", since: 1_000, why: closed })
    assert.deepStrictEqual(
      happened.map(({ at, kind, nodes }) => [at, kind, nodes]),
      [[1_000, "down", ["b@b"]]]
    )
    assert.isTrue(overview.isSurveyed)
  })

  it.each([
    ["has left", { ended: "left", isMissed: false }, now],
    ["was replaced long ago", { isReplaced: true, isMissed: false }, 700_000],
    ["went down long ago", {}, 700_000]
  ] as const)("isn't shown if no source lists it, and it %s", (_, more, at) => {
    const overview = meshOf("a")
    overview.state(at)
    overview.onPeers("a@a", [{ ...former, ...more }])
    const { absent, happened } = refuse(overview, at)
    assert.deepStrictEqual([Object.keys(absent), happened], [[], []])
  })

  it("has one event, and isn't missing, if it has been replaced", () => {
    const overview = meshOf("a")
    for (const at of [now, now + 60_000]) {
      overview.onPeers("a@a", [{ ...former, isReplaced: true, isMissed: false }])
      const { absent, happened } = refuse(overview, at)
      assert.deepStrictEqual([Object.keys(absent), happened.map(({ kind }) => kind)], [[], ["down"]])
    }
  })

  it.each([
    ["returns if a script", 1_000, ["b@b", "c@c"]],
    ["doesn't return if a node that has stayed", 40_000, ["c@c"]]
  ])("%s seemed to replace it, and leaves", (_, stay, expected) => {
    const overview = meshOf("a")
    overview.onPeers("a@a", [former])
    refuse(overview)
    overview.onEvent("a@a", up("c", now), now)
    assert.deepStrictEqual(Object.keys(overview.state(now).state.absent), [])
    overview.onEvent("a@a", { _tag: "Left", member: member("c", now) }, now + stay)
    overview.state(now + stay)
    assert.sameMembers(Object.keys(overview.state(now + stay + 1).state.absent), expected)
  })

  it("doesn't return once a new node has replaced it", () => {
    const overview = meshOf("a")
    overview.onPeers("a@a", [former])
    refuse(overview)
    overview.onEvent("a@a", up("c"), now)
    overview.state(now)
    assert.isFalse(overview.onPeers("a@a", [former]))
    assert.deepStrictEqual(Object.keys(refuse(overview).absent), [])
  })
})

describe("a job", () => {
  const process = { at: 0, hostname: "", pid: 1, script: "", runtime: "", memory: 0, stalledTime: 0 }
  const lists = { calls: [], topics: [], discarded: [], failingJobs: [], contested: [], faults: [] }
  const report: Activity = { _tag: "Activity", ...process, ...lists }

  /** Two nodes, of which `b` is the only candidate. */
  const withJob = (role = "runs") => {
    const overview = meshOf("a", "b")
    const set = (metadata: Member["metadata"]) => {
      for (const by of ["a@a", "b@b"])
        overview.onEvent(by, { _tag: "Updated", member: member("b", 1, { metadata }) }, 0)
      overview.state(0)
    }
    set({ "oldest.outbox": `1 ${role}` })
    return { overview, set, end: () => set({}), jobAt: (at: number) => overview.state(at).state.jobs["outbox"] }
  }

  it("stays without a leader from the crash of its last candidate until that node is back", () => {
    const { jobAt, overview } = withJob()
    overview.onLinkEnd("b@b", false, 1_000)
    overview.onEvent("a@a", down("b", "closed"), 1_000)
    for (const at of [1_000, 5_000_000]) assert.deepStrictEqual(jobAt(at)?.leaderless, { since: 1_000, lost: ["b@b"] })
    overview.onEvent("a@a", up("b", 2), 5_000_000)
    assert.isUndefined(jobAt(5_000_000))
  })

  it("keeps its row when its last candidate has left, and is a problem a minute later", () => {
    const { end, jobAt, overview } = withJob()
    end()
    overview.onLinkEnd("b@b", true, 1_000)
    overview.onEvent("a@a", { _tag: "Left", member: member("b") }, 1_000)
    const departure = { node: "b@b", since: 0, expiresAt: 3_600_000 }
    for (const at of [1_000, 59_000]) assert.deepStrictEqual(jobAt(at), { leaders: [], candidates: [], departure })
    assert.deepStrictEqual(jobAt(61_000)?.leaderless?.lost, ["b@b"])
  })

  it("isn't missed if the app has ended it, even if the node crashes later", () => {
    const { end, jobAt, overview } = withJob()
    end()
    assert.isUndefined(jobAt(1_000))
    overview.onLinkEnd("b@b", false, 61_000)
    overview.onEvent("a@a", down("b", "closed"), 61_000)
    assert.isUndefined(jobAt(61_000))
  })

  it("is shown if a member reports that it has lost its last candidate, for as long as that member is watched", () => {
    const overview = meshOf("a", "b")
    const leaderlessJobs = [{ name: "outbox", since: 5, isOverdue: true, lastCandidate: "c@c" }]
    overview.onActivity(member("b"), { ...report, leaderlessJobs })
    assert.deepStrictEqual(overview.state(1_000).state.jobs["outbox"]?.leaderless, { since: 5, lost: ["c@c"] })
    overview.onLinkEnd("b@b", false, 1_000)
    assert.isUndefined(overview.state(1_000).state.jobs["outbox"])
  })

  it("keeps its row while it is failing, although its candidate has withdrawn", () => {
    const { end, jobAt, overview } = withJob()
    overview.onActivity(member("b"), { ...report, failingJobs: ["outbox"], jobFailures: [{ name: "outbox", at: 7 }] })
    end()
    const { candidates, failedAt, failure } = jobAt(1_000)!
    assert.deepStrictEqual([candidates, failedAt, failure?.nodes], [["b@b"], 7, ["b@b"]])
  })

  it("is failing for a minute although no node reports that any more, and then only has its last error", () => {
    const { jobAt, overview } = withJob()
    overview.onActivity(member("a"), { ...report, failingJobs: ["outbox"], jobFailures: [{ name: "outbox", at: 7 }] })
    jobAt(1_000)
    overview.onLinkEnd("a@a", true, 2_000)
    assert.deepStrictEqual(jobAt(60_006)?.failure?.nodes, ["a@a"])
    assert.deepStrictEqual(jobAt(60_007), { leaders: ["b@b"], candidates: [], failedAt: 7, leaderSince: 0 })
  })

  describe("that is a schedule whose failed run the members have forgotten", () => {
    const [due, day] = [1_000, 86_400_000]
    const progress = { name: "outbox", leader: "b@b", cron: "", timeZone: "", state: "waiting", since: 0 } as const
    const forgotten = (isStored: boolean) => {
      const { jobAt, overview, set } = withJob()
      const runs = { "oldest.outbox": "1 runs" }
      set({ ...runs, "gc.lost": JSON.stringify([["outbox", 1_500, "failed", "b@b", due, null]]) })
      overview.onSchedules([{ ...progress, last: due, hasFailed: true, isStored }])
      assert.isDefined(jobAt(2_000)?.failure)
      set(runs)
      const isFailingAfter = (last?: number) => {
        overview.onSchedules([{ ...progress, isStored: true, ...(last !== undefined && { last }) }])
        return jobAt(day)?.failure !== undefined
      }
      return { isFailingAfter, jobAt, overview }
    }

    it("is failing until its leader has repeated that run", () => {
      const { isFailingAfter } = forgotten(false)
      assert.deepStrictEqual([undefined, due - day, due, undefined].map(isFailingAfter), [true, true, false, false])
    })

    it("needs a later run if the failed one had stored its time", () => {
      assert.deepStrictEqual([due, due + 1].map(forgotten(true).isFailingAfter), [true, false])
    })

    it("isn't failing after a time without observation, in which a run may have succeeded", () => {
      const { isFailingAfter, overview } = forgotten(false)
      overview.onWatch(3_000)
      overview.onEvent("b@b", up("b", 1, { metadata: { "oldest.outbox": "1 runs" } }), 3_000)
      overview.onEvent("b@b", { _tag: "Synced" }, 3_000)
      assert.isFalse(isFailingAfter())
    })

    it("isn't failing any more once it has run all the time for a minute", () => {
      const { jobAt, overview } = forgotten(false)
      overview.onSchedules([])
      assert.deepStrictEqual([jobAt(59_000)?.failure?.isOfRun, jobAt(62_000)?.failure], [true, undefined])
    })
  })

  it("lacks a leader if its candidates haven't started it for a minute", () => {
    const { jobAt } = withJob("idle")
    assert.deepStrictEqual([jobAt(59_999)?.leaderless, jobAt(60_000)?.leaderless], [undefined, { since: 0, lost: [] }])
  })
})

describe("a failing source of the server's own discovery", () => {
  const error = new DiscoveryError({ source: "dns", reason: new LookupTimeout({ millis: 5_000 }) })
  const failed = { _tag: "Unknown", source: "dns", error } as const
  const countAt = (overview: Overview) => (at: number) => overview.state(at).state.failingSources.length

  it("is shown once the search for nodes is over", () => {
    const overview = new Overview()
    overview.onLookupFailed(failed, 0)
    assert.deepStrictEqual([9_999, 10_000].map(countAt(overview)), [0, 1])
  })

  // A discovery that wraps another passes on errors with the other's name.
  const wrapped = { ...failed, error: new DiscoveryError({ source: "inner", reason: error.reason }) }

  it.each([failed, { ...failed, partial: [] }, wrapped])(
    "is only shown beside nodes after 30 seconds without a success",
    (lookup) => {
      const overview = meshOf("a")
      overview.onLookupFailed(lookup, 0)
      overview.onListed("dns", [])
      for (const at of [20_000, 40_000]) overview.onLookupFailed(lookup, at)
      assert.deepStrictEqual([49_999, 50_000].map(countAt(overview)), [0, 1])
      overview.onListed("dns", [])
      assert.strictEqual(countAt(overview)(50_000), 0)
    }
  )
})

describe("a crashed node that discovery doesn't list", () => {
  it("is shown until the cluster has its earlier size again, and doesn't return when the cluster shrinks", () => {
    const overview = meshOf("a")
    const absentAfter = (event: ClusterEvent) => {
      overview.onEvent("a@a", event, 0)
      return Object.keys(overview.state(0).state.absent)
    }
    absentAfter(up("b"))
    assert.deepStrictEqual(absentAfter(down("b", "closed")), ["b@b"])
    assert.deepStrictEqual(absentAfter(up("c")), [])
    assert.deepStrictEqual(absentAfter(down("c", "closed")), ["c@c"])
  })

  it("is still shown when another node that went down before it comes back", () => {
    const overview = meshOf("a")
    const absent = [up("b"), up("c"), down("b", "closed"), down("c", "closed"), up("b"), up("d")].map((event) => {
      overview.onEvent("a@a", event, 0)
      return Object.keys(overview.state(0).state.absent)
    })
    assert.deepStrictEqual(absent.slice(3), [["b@b", "c@c"], ["c@c"], []])
  })
})

describe("the label of a node with a generated name", () => {
  it("is its host name, plus its pid or id if that is needed to tell it apart, and is kept once it is down", () => {
    const overview = meshOf("a")
    const join = (digit: string, hostname: string, pid: number, name = `node-${digit.repeat(8)}`) => {
      const node = member(name, 1, { instance: digit.repeat(32) })
      const report = {
        _tag: "Activity",
        at: 0,
        memory: 0,
        stalledTime: 0,
        calls: [],
        topics: [],
        discarded: [],
        failingJobs: [],
        contested: [],
        faults: []
      } as const
      overview.onEvent("a@a", { _tag: "Up", member: node }, 0)
      overview.onActivity(node, { ...report, hostname, pid, script: "", runtime: "" } satisfies Activity)
      return node
    }
    const labels = () => Object.values(overview.state(0).state.processes).map(({ label }) => label)
    const first = join("1", "web", 7)
    join("2", "web", 6, "chosen")
    assert.deepStrictEqual(labels(), ["web", undefined])
    overview.onListed("dns", [{ name: first.name }])
    overview.onEvent("a@a", { _tag: "Down", member: first, reason: "closed" }, 0)
    join("3", "web", 8)
    join("4", "web", 7)
    assert.deepStrictEqual(labels(), ["web", undefined, "web (pid 8)", "web (44444444)"])
  })
})

describe("a leader that has left", () => {
  it("isn't announced as the leader again because another node still lists it as running its job", () => {
    const overview = meshOf("a", "b")
    const updated = (metadata: Member["metadata"]): ClusterEvent => ({
      _tag: "Updated",
      member: member("b", 1, { metadata })
    })
    for (const by of ["a@a", "b@b"]) overview.onEvent(by, updated({ "oldest.report": "1 runs" }), 1_000)
    overview.state(1_000)
    overview.onEvent("b@b", updated({}), 2_000)
    overview.state(2_000)
    overview.onLinkEnd("b@b", true, 2_100)
    const { happened, jobs } = overview.state(2_100).state
    assert.deepStrictEqual([happened.map(({ kind }) => kind), jobs["report"]?.leaders], [["leader", "left"], []])
  })
})
