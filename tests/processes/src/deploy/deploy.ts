/** Deploys version 2 of an app node by node while it is under traffic, and then rolls it back. */
import { Child, node } from "@gc/harness/Child"
import { postgres } from "@gc/harness/postgres"
import { loopbackSlots, peerOf, type Slot } from "@gc/harness/slots"
import { folder } from "@gc/harness/start"
import * as Effect from "effect/Effect"
import { writeFileSync } from "node:fs"
import { join } from "node:path"
import { readerOf } from "../harness/historyFile.ts"
import { bundle, noOptimiser } from "../rollout/bundle.ts"
import type { Api } from "../rollout/history.ts"
import { Checker } from "./checker.ts"
import type { Fact, Role, Version } from "./history.ts"

/** The API of each node, in the order in which they are replaced. After the first two, each API has both versions. */
const layout: ReadonlyArray<Api> = ["Effect", "@gc/node", "Effect", "@gc/node", "Effect"]

/** The time for each step, in milliseconds. It only has to tell a cluster that is stuck from a busy machine. */
const stepTimeout = 90_000

/** The same once the deploy has already gone wrong, and only continues for the sake of its counts. */
const shortTimeout = 20_000

/** The time between two looks at the history, in milliseconds. */
const lookInterval = 100

/** Returns the verdict on a deploy. */
export const deploy = Effect.fnUntraced(function* () {
  const home = yield* folder
  const program = yield* Effect.promise(() => bundle(new URL("app/app.ts", import.meta.url), join(home, "app"), "new"))
  const { url: database } = yield* postgres()
  const slots = yield* loopbackSlots(layout.length)
  const history = join(home, "history.jsonl")
  writeFileSync(history, "")
  const checker = new Checker()
  const read = readerOf<Fact>(history, (fact) => checker.read(fact))
  const children: Array<Child> = []
  yield* Effect.addFinalizer(() => Effect.promise(() => Promise.all(children.map((child) => child.kill()))))

  const awaitAll = Effect.fnUntraced(function* (missing: () => ReadonlyArray<string>) {
    for (let waited = 0; ; waited += lookInterval) {
      read()
      const lacks = missing()
      if (lacks.length === 0) return
      if (waited >= (checker.violations.length === 0 ? stepTimeout : shortTimeout)) {
        return void checker.violations.push(`timed out waiting for ${lacks.slice(0, 10).join("; ")}`)
      }
      yield* Effect.sleep(lookInterval)
    }
  })

  const awaitEach = (some: ReadonlyArray<Child>, what: string, holds: (child: Child) => boolean) =>
    awaitAll(() => some.filter((child) => !holds(child)).map(({ name }) => `${name} to ${what}`))

  /** Starts a process, which waits for `join` before it becomes a node. */
  const load = (index: number, version: Version, isIdle = false): Child => {
    const id = `n${index + 1}.${children.length + 1}`
    const [slot, api] = [slots[index] as Slot, layout[index] as Api]
    const role: Role = { ...slot, id, api, version, peers: slots.map(peerOf), database, history, isIdle }
    // The bundle is new in each run, so a shared cache would only grow.
    const env = { NODE_COMPILE_CACHE: join(home, "cache") }
    const child = new Child(node(...noOptimiser, program, JSON.stringify(role)), { name: id, env })
    children.push(child)
    void child.ended.then(({ code }) => code === 0 || checker.violations.push(child.problem("failed").message))
    return child
  }

  const stop = Effect.fnUntraced(function* (child: Child) {
    child.signal("SIGTERM")
    yield* awaitEach([child], "exit", ({ outcome }) => outcome !== undefined)
  })

  const live = layout.map((_, index) => load(index, 1))
  const versions = layout.map((): Version => 1)
  const awaitReady = awaitEach(live, "be ready", ({ name }) => checker.ready.has(name))
  const oldRunners = () => live.filter((_, index) => versions[index] === 1 && layout[index] === "Effect")
  const awaitAged = Effect.suspend(() => awaitEach(oldRunners(), "age", ({ name }) => checker.aged.has(name)))

  const roll = Effect.fnUntraced(function* (version: Version) {
    checker.beginPhase()
    for (const index of layout.keys()) {
      const child = load(index, version)
      yield* stop(live[index] as Child)
      live[index] = child
      versions[index] = version
      child.type("join")
      yield* awaitReady
      if (index !== 1) continue
      yield* awaitAged
      yield* awaitAll(() => checker.unmixed)
      yield* awaitEach(oldRunners(), "warn of waiting messages", ({ stdout }) => stdout.includes("are waiting"))
    }
    checker.beginPhase()
    yield* awaitAll(() => checker.unsettled(version))
  })

  for (const child of live) child.type("join")
  yield* awaitReady
  yield* awaitAged
  yield* roll(2)
  yield* roll(1)

  // The rollback has left jobs that only version 2 can do. One node of that version now has to finish all of them.
  const last = load(0, 2, true)
  for (const child of live) yield* stop(child)
  const waiting = checker.pending.size
  last.type("join")
  yield* awaitAll(() => [...checker.pending.keys()])
  yield* stop(last)
  checker.finish()
  return {
    counts: { ...checker.counts, "jobs that waited after the rollback": waiting },
    violations: [...checker.violations]
  }
})
