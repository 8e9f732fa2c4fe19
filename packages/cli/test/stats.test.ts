import { assert, describe, it } from "@effect/vitest"
import * as Address from "@gc/core/Address"
import { ConnectError } from "@gc/core/ClusterError"
import type { Member } from "@gc/core/Member"
import * as NodeName from "@gc/core/NodeName"
import type { Activity, Observer } from "@gc/core/Observer"
import type { Peer } from "@gc/core/Peer"
import type { PeerStatus } from "@gc/core/Cluster"
import * as Rates from "@gc/ui/unstable/Rates"
import * as Effect from "effect/Effect"
import * as Fiber from "effect/Fiber"
import * as Stream from "effect/Stream"
import * as TestClock from "effect/testing/TestClock"
import type { Reached } from "../src/internal/cluster/reach.ts"
import { measure } from "../src/internal/stats/measure.ts"
import { type Survey, survey } from "../src/internal/stats/survey.ts"
import { listByNode, listStats } from "../src/internal/stats/tables.ts"

const member = (name: string, hosts: ReadonlyArray<string>, more: Partial<Member> = {}): Member => ({
  name: NodeName.make(`${name}@web`),
  instance: name,
  generation: 0,
  addresses: hosts.map((host) => Address.make("tcp", host, 4370)),
  metadata: {},
  state: "alive",
  self: false,
  ...more
})

const reportAt = (seconds: number, isBusy: boolean): Activity => {
  const [answered, failed, published] = [20 * seconds, seconds, 115 * seconds]
  const price = { name: "call.price", isServed: true, answered, failed, cancelled: 0, unserved: 0, running: 2 }
  const chat = { name: "chat", published, received: 0, dropped: 0, overflowed: 3 * seconds, invalid: 0, gaps: 0 }
  return {
    _tag: "Activity",
    at: seconds * 1_000,
    hostname: "web-1",
    pid: 41,
    script: isBusy ? "server.js" : "\u001b[2J",
    runtime: "node 24.0.0",
    memory: 194 * 2 ** 20,
    busyTime: 830 * seconds,
    stalledTime: 0,
    calls: isBusy ? [{ ...price, time: 34 * (answered + failed) }] : [],
    topics: isBusy ? [{ ...chat, subscriptions: 1, queuedBytes: 0 }] : [],
    discarded: [],
    failingJobs: [],
    contested: [],
    faults: []
  }
}

/** Measures members with an observer for which a dial takes a second, and the host says how the node behaves. */
const measured = Effect.fnUntraced(function* (members: ReadonlyArray<Member>, reached = new Map<string, Peer>()) {
  const dials = { now: 0, most: 0 }
  const dial = Effect.suspend(() => {
    dials.most = Math.max(dials.most, ++dials.now)
    return Effect.map(Effect.sleep("1 second"), () => dials.now--)
  })
  const eventsOf = (host: string | undefined): Stream.Stream<unknown, ConnectError> => {
    if (host === "refusing") return Stream.fail(new ConnectError({ peer: host, reason: "refused", detail: "refused" }))
    if (host === "blocked") {
      return Stream.fail(new ConnectError({ peer: host, reason: "failed", detail: "no response within 5000 ms" }))
    }
    if (host === "extended") {
      const reports = Stream.zipWithIndex(Stream.tick("2 seconds"))
      return Stream.map(reports, ([, index]) => ({
        ...reportAt(2 * index, false),
        extensions: [{ name: "acme.limits", counts: { taken: 10 * index, "\u001b[2J": -0.25 } }]
      }))
    }
    if (host === "silent") return Stream.never
    if (host === "frozen") return Stream.concat(Stream.make({ _tag: "Synced" }), Stream.never)
    return Stream.map(Stream.zipWithIndex(Stream.tick("2 seconds")), ([, index]) =>
      reportAt(2 * index, host === "busy")
    )
  }
  const observe = (peer: Peer) => Stream.unwrap(Effect.as(dial, eventsOf(peer.address?.host)))
  const fiber = yield* Effect.forkChild(measure({ observe: observe as Observer["observe"] }, members, reached))
  yield* TestClock.adjust("1 minute")
  return { ...(yield* Fiber.join(fiber)), dials }
})

const mixed = measured([
  member("b", ["refusing"], { appVersion: "2.4.0", metadata: { "call.price": "3", "call.tax": "3" } }),
  member("a", ["refusing", "busy"], { appVersion: "2.5.0", generation: 592_000 })
])

const nothing: Survey = { jobs: { records: [], lines: [] }, missing: [], hints: [] }

const by = { peer: {}, node: { name: "a@web" } } as Reached

describe("gcluster stats", () => {
  it.effect("lists the jobs, and says which questions got no answer", () =>
    Effect.gen(function* () {
      const members = [member("a", ["idle"], { metadata: { "oldest.backup": "1 runs" } })]
      const observer = {
        peers: () => Effect.fail(new ConnectError({ peer: "a", reason: "refused", detail: "refused" })),
        schedules: () => Effect.succeed({ schedules: [], failures: [{ leader: "a@web", detail: "no response" }] })
      }
      const { hint, lines, records } = listStats(yield* measured(members), yield* survey(observer, members, by), 0)
      assert.deepStrictEqual(lines.slice(2), ["", "JOB     LEADER  WAITING", "backup  a@web   0"])
      assert.deepStrictEqual(records[1], { kind: "job", job: "backup", leaders: ["a@web"], waiting: [] })
      assert.strictEqual(
        hint,
        "cannot ask a@web about missing peers: refused\ncannot ask a@web about its schedules: no response"
      )
    })
  )

  it.effect("adds up the latest figures of an extension, and prints their names as text", () =>
    Effect.gen(function* () {
      const members = [member("a", ["extended"]), member("b", ["extended"]), member("c", ["idle"])]
      const result = yield* measured(members)
      const { lines, records } = listStats(result, nothing, 0)
      assert.match(listByNode(result, "acme.limits").lines[3] ?? "", /^acme.limits +b@web +taken +20$/)
      const cells = lines.slice(5).map((line) => line.split(/ {2,}/))
      assert.deepStrictEqual(cells.slice(0, 2), [
        ["EXTENSION", "FIGURE", "NODES", "TOTAL"],
        ["acme.limits", "taken", "2", "40"]
      ])
      assert.deepStrictEqual([cells[2]?.[3], lines.join().includes("\u001b")], ["-0.5", false])
      assert.deepStrictEqual(records[3], {
        kind: "extension",
        name: "acme.limits",
        figure: "taken",
        nodes: 2,
        total: 40
      })
    })
  )

  it("shows the hit rate of each cache over all nodes, in the measured period", () => {
    const history = new Rates.History()
    const members = [member("a", []), member("b", [])]
    for (const [index, each] of members.entries()) {
      for (const seconds of [10, 20]) {
        const prices = {
          name: "prices",
          hits: 90 * seconds * index,
          misses: 5 * seconds + 1_000,
          lookups: 5 * seconds,
          failedLookups: 0,
          waitingWrites: 1
        }
        const quiet = { name: "quiet", hits: 1, misses: 1, lookups: 1, failedLookups: 0, waitingWrites: 0 }
        history.add(each, { ...reportAt(seconds, false), caches: [prices, quiet] }, 0)
      }
    }
    const { lines, records } = listStats(
      { figures: history.figuresOf(members, 0), members, extensions: [], reasons: new Map() },
      nothing,
      0
    )
    assert.deepStrictEqual(lines.slice(4), [
      "CACHE   NODES  READS/S  HITS %  FAILED LOOKUPS  WAITING WRITES",
      "prices  2      100      90      0               2",
      "quiet   2      0        -       0               0"
    ])
    assert.deepStrictEqual(records[2], {
      kind: "cache",
      name: "prices",
      nodes: 2,
      readsPerSecond: 100,
      hitRate: 0.9,
      failedLookups: 0,
      failing: 0,
      waitingWrites: 2,
      unknown: 0
    })
  })

  it.effect("lists failing peers and recently lost members as missing, but no member and no peer on hold", () =>
    Effect.gen(function* () {
      const [members, now] = [[member("a", ["idle"])], 7_200_000]
      const figures = yield* measured(members)
      yield* TestClock.setTime(now)
      const failure = { at: now, reason: "refused", detail: "nothing is listening", remedy: "start it" } as const
      const peer = (name: string, more: Partial<PeerStatus>): PeerStatus => ({
        name: NodeName.make(`${name}@web`),
        addresses: [],
        sources: ["static"],
        state: "waiting",
        since: now - 9_000,
        ...more
      })
      const peers = [
        peer("killed", { failure }),
        peer("lost", { sources: ["search"] }),
        peer("replaced", { sources: ["search"], since: 0, failure }),
        peer("new", { state: "dialing" }),
        peer("parted", { state: "held", failure }),
        peer("a", { failure }),
        peer("unnamed", { name: undefined, addresses: [Address.make("tcp", "idle", 4370)], failure })
      ]
      const observer = {
        peers: () => Effect.succeed({ peers, omitted: 0, links: [] }),
        schedules: () => Effect.succeed({ schedules: [], failures: [] })
      }
      const { lines, records } = listStats(figures, yield* survey(observer, members, by), now)
      assert.deepStrictEqual(lines.slice(3), [
        "MISSING     FOR  REASON",
        "killed@web  9 s  nothing is listening",
        "lost@web    9 s  it went down"
      ])
      assert.deepInclude(records[1], { kind: "missing", node: "killed@web", remedy: "start it" })
    })
  )

  it.effect("lists nodes, calls, topics and problems, with ? for a node that it cannot reach", () =>
    Effect.gen(function* () {
      const { hint, lines } = listStats(yield* mixed, nothing, 600_000)
      assert.deepStrictEqual(lines, [
        "NODE   PROCESS             VERSION  UP      BUSY %  BLOCKED %  MiB  CALLS/S  FAILING/S",
        "a@web  web-1 server.js 41  2.5.0    8 s     83      0          194  21       1.0",
        "b@web  ?                   2.4.0    10 min  ?       ?          ?    ?        ?",
        "",
        "CALL        SERVERS  CALLS/S  FAILED/S  CANCELLED/S  UNSERVED/S  MEAN MS  RUNNING",
        "call.price  2        21       1.0       0            0           34       2",
        "call.tax    1        ?        ?         ?            ?           ?        ?",
        "",
        "TOPICS  NODES  PUBLISHED/S  RECEIVED/S  DROPPED/S",
        "chat    1      115          0           3.0",
        "",
        "chat is dropping messages",
        "  chat dropped 12 messages in the last 4 seconds, because a subscription on a@web isn't read in time.",
        "  Speed up the loop that reads the subscription."
      ])
      assert.strictEqual(hint, "the rates leave out 1 of 2 nodes:\n  b@web: refused")
    })
  )

  it.effect("has one record for each row and problem, with null for an unknown figure", () =>
    Effect.gen(function* () {
      const { records } = listStats(yield* mixed, nothing, 0)
      assert.lengthOf(records, 6)
      assert.deepInclude(records[1], { kind: "node", name: "b@web", process: null, busy: null })
      assert.deepInclude(records[2], { kind: "call", name: "call.price", servers: 2, unknown: 1, perSecond: 21 })
      assert.deepInclude(records[4], { kind: "topics", name: "chat", overflowed: 12 })
      const problem = { kind: "problem", problem: "dropping", name: "chat", headline: "chat is dropping messages" }
      assert.deepInclude(records[5], { ...problem, nodes: ["a@web"], lost: 12 })
      assert.deepInclude(listByNode(yield* mixed, "chat").records.at(-1), problem)
    })
  )

  it.effect(
    "breaks a call or a set of topics down by node, with or without its prefix, and fails for an unknown name",
    () =>
      Effect.gen(function* () {
        const figures = yield* mixed
        for (const name of ["price", "call.price"]) {
          assert.deepStrictEqual(listByNode(figures, name).lines, [
            "CALL        NODE   VERSION  CALLS/S  FAILED/S  CANCELLED/S  UNSERVED/S  MEAN MS  RUNNING",
            "call.price  a@web  2.5.0    21       1.0       0            0           34       2",
            "call.price  b@web  2.4.0    ?        ?         ?            ?           ?        ?"
          ])
        }
        assert.include(listByNode(figures, "chat").lines, "chat is dropping messages")
        assert.deepInclude(listByNode(figures, "topics.chat").records[0], { kind: "topics", node: "a@web", lost: 12 })
        assert.match(
          listByNode(figures, "prize").problems.join(),
          /no member has a call or a set of topics named "prize"/
        )
      })
  )

  it.effect("names the process in a problem if the node has a generated name", () =>
    Effect.gen(function* () {
      const figures = yield* measured([member("node-0fcb0b43", ["busy"], { instance: "0fcb0b43aa" })])
      for (const { lines, records } of [listStats(figures, nothing, 0), listByNode(figures, "chat")]) {
        for (const text of [lines.join(), JSON.stringify(records)]) {
          assert.include(text, "a subscription on web-1 (pid 41, node-0fcb0b43@web) isn't read")
        }
      }
    })
  )

  it.effect("dials at most 8 nodes at a time, leaves out what is empty, and escapes what nodes report", () =>
    Effect.gen(function* () {
      const figures = yield* measured(Array.from({ length: 30 }, (_, index) => member(`n${index}`, ["idle"])))
      const { hint, lines } = listStats(figures, nothing, 0)
      assert.deepStrictEqual([figures.dials.most, lines.length, hint], [8, 31, ""])
      assert.notInclude(lines[0], "VERSION")
      assert.include(lines[1], "web-1 \\u001b[2J 41")
    })
  )

  it.effect("suggests a blocked event loop if a node doesn't finish the handshake", () =>
    Effect.gen(function* () {
      const { reasons } = yield* measured([member("a", ["blocked"])])
      assert.include(reasons.get("a@web"), "its event loop may be blocked")
    })
  )

  it.effect("reports a problem for a node that doesn't respond in time, but not for a refusing one", () =>
    Effect.gen(function* () {
      const members = ["frozen", "blocked", "refusing", "idle"].map((host) => member(host, [host]))
      const { lines } = listStats(yield* measured(members), nothing, 0)
      assert.deepStrictEqual(
        lines.filter((line) => line.endsWith("is not reporting")),
        ["frozen@web is not reporting", "blocked@web is not reporting"]
      )
    })
  )

  it.effect("doesn't blame a node that it had no time left to ask", () =>
    Effect.gen(function* () {
      const silent = Array.from({ length: 8 }, (_, index) => member(`silent${index}`, ["silent"]))
      const { figures, reasons } = yield* measured([...silent, member("last", ["idle"])])
      assert.match(reasons.get("last@web") ?? "", /no time left/)
      assert.deepStrictEqual(
        figures.problems.map((problem) => problem.kind === "overdue" && problem.node),
        silent.map(({ name }) => name)
      )
    })
  )

  it.effect("uses the address that has worked before, and says why a node is left out", () =>
    Effect.gen(function* () {
      const members = [member("a", ["refusing"]), member("b", ["refusing"]), member("c", ["frozen"])]
      const { reasons } = yield* measured(members, new Map([["a@web", { address: Address.make("tcp", "idle", 1) }]]))
      assert.deepStrictEqual(Object.fromEntries(reasons), { "b@web": "refused", "c@web": "it did not report in time" })
    })
  )
})
