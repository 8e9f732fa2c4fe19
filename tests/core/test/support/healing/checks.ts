import { assert } from "@effect/vitest"
import * as Effect from "effect/Effect"
import { assertGrammar } from "../grammar.ts"
import { textOf } from "../presences.ts"
import { pass } from "../topics.ts"
import { type App, job } from "./app.ts"
import type { Fleet } from "./fleet.ts"

/** The time in which an answer, a message or a change has to arrive in a healed cluster, in milliseconds. */
export const roundTime = 1_000

/** Compares two lists in any order. Unlike `assert.sameMembers`, it shows long lists in full. */
const same = (actual: ReadonlyArray<string>, expected: ReadonlyArray<string>, what: string): void => {
  const [found, wanted] = [actual, expected].map((list) => list.toSorted().join(" "))
  if (found !== wanted) assert.fail(`${what}: expected [${wanted}], but found [${found}]`)
}

const nameOf = ({ node }: App): string => node.cluster.self.name

const assertLinked = Effect.fnUntraced(function* (apps: ReadonlyArray<App>) {
  const alive = apps.map((app) => `${nameOf(app)}:alive`)
  for (const app of apps) {
    const { cluster, host } = app.node
    const members = (yield* cluster.members).map(({ name, state }) => `${name}:${state}`)
    same(members, alive, `the members of ${host}`)
    const linked = (yield* cluster.links).map(({ name }) => name)
    same([nameOf(app), ...linked], apps.map(nameOf), `the links of ${host}`)
  }
})

const assertOneLeader = Effect.fnUntraced(function* (apps: ReadonlyArray<App>) {
  const leaders = apps.filter(({ leader }) => leader.isSelfUnsafe()).map(nameOf)
  assert.strictEqual(leaders.length, 1, `the number of leaders [${leaders.join(" ")}]`)
  same(apps.filter(({ terms }) => terms.begun > terms.ended).map(nameOf), leaders, "the nodes that run the job")
  for (const { node } of apps) {
    const shown = (yield* node.cluster.members).filter(({ metadata }) => metadata[`oldest.${job}`]?.endsWith(" runs"))
    same(
      shown.map(({ name }) => name),
      leaders,
      `the leader according to ${node.host}`
    )
  }
})

const assertPresence = Effect.fnUntraced(function* (apps: ReadonlyArray<App>) {
  const published = apps.flatMap(({ entries, node }) =>
    Array.from(entries, ([key, { value }]) => `${node.name}:${key}=${value}`)
  )
  for (const { changes, node, presence } of apps) {
    same([yield* textOf(presence)], published, `the presence on ${node.host}`)
    same([changes.text()], published, `the sum of the presence's changes on ${node.host}`)
  }
})

/** Asserts that the running nodes form one cluster, without making them send anything first. */
export const assertWhole = (apps: ReadonlyArray<App>) =>
  Effect.all([assertLinked(apps), assertOneLeader(apps), assertPresence(apps)], { discard: true })

/** Lets every node call every node, publish a message and change its presence, and asserts that all of it arrives. */
export const assertWorking = Effect.fnUntraced(function* ({ apps: running, ledger }: Fleet) {
  const apps = running()
  const first = ledger.published.length
  const calls = apps.flatMap((app) => apps.map(({ node }) => ({ from: app.node.host, call: app.call(node.host) })))
  for (const app of apps) yield* Effect.andThen(app.publish, app.write("round", first))
  yield* pass(roundTime)
  for (const { call, from } of calls) same(call.ends, ["answered"], `the call from ${from} to ${call.target}`)
  for (const { node, received } of apps) {
    const senders = received.entries.flatMap((entry) =>
      "id" in entry && entry.id >= first ? (ledger.published[entry.id]?.publisher.name ?? "") : []
    )
    same(senders, apps.map(nameOf), `the publishers whose message has reached ${node.host}`)
  }
  yield* assertWhole(apps)
})

/** Asserts the guarantees that also hold during faults. */
export const assertHistory = ({ apps: running, ledger, runs }: Fleet): void => {
  const apps = running()
  const isRunning = (publisher: object): boolean => apps.some((app) => app.publisher === publisher)
  for (const { events } of runs) assertGrammar(events)
  for (const { calls, node, received } of apps) {
    same(ledger.check(received, isRunning, Infinity), [], `the subscription of ${node.host}`)
    for (const { body, ends, target } of calls) {
      const what = `the call "${String(body)}" to ${target} ends once, and not with a wrong answer: [${ends.join(" ")}]`
      assert.isTrue(ends.length === 1 && ends[0] !== "wrong", what)
    }
  }
}
