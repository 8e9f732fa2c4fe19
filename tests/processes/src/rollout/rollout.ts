/** Upgrades a cluster that is under traffic node by node, as the manual's page on upgrading describes, and then rolls it back. */
import { Child, node } from "@gc/harness/Child"
import { makeNetwork } from "@gc/harness/network"
import { postgres } from "@gc/harness/postgres"
import { loopbackSlots, peerOf, type Slot } from "@gc/harness/slots"
import { folder } from "@gc/harness/start"
import * as Effect from "effect/Effect"
import { writeFileSync } from "node:fs"
import { join } from "node:path"
import { readerOf, writerOf } from "../harness/historyFile.ts"
import { bundle, noOptimiser } from "./bundle.ts"
import { Checker, type Process } from "./checker.ts"
import { visit } from "./commandLine.ts"
import { type Api, apis, type Build, type Fact, type Role, type Wiring, type Work } from "./history.ts"

/** The time for each step, in milliseconds. It only has to tell a cluster that is stuck from a busy machine. */
const stepTimeout = 90_000

/** The time between two looks at the history, in milliseconds. */
const lookInterval = 50

const program = new URL("node/node.ts", import.meta.url)

/** Returns the verdict on a rollout. The nodes take turns between the two APIs. With gossip, each has a network namespace of its own. */
export const rollOut = Effect.fnUntraced(function* (nodes: number, wiring: Wiring) {
  const home = yield* folder
  const programs: Record<Build, string> = {
    old: yield* Effect.promise(() => bundle(program, join(home, "old"), "old")),
    new: yield* Effect.promise(() => bundle(program, join(home, "new"), "new"))
  }
  const { socket, url } = yield* postgres()
  const database = { socket, url }
  const hasSeed = wiring === "TCP and one seed"
  const slots = hasSeed ? yield* loopbackSlots(nodes) : (yield* makeNetwork(nodes)).slots
  const history = join(home, "history.jsonl")
  const storeOf = (api: Api): string => join(home, `runs-${apis.indexOf(api)}`)
  for (const api of apis) writeFileSync(storeOf(api), "")
  const write = writerOf<Fact>(history)
  const checker = new Checker()
  const read = readerOf<Fact>(history, (fact) => checker.read(fact))
  const turns = (["old", "new", "old"] as const).flatMap((build) => slots.map((slot) => ({ build, slot })))
  /** The process of each turn, as far as they have been started. */
  const children: Array<Child> = []
  const checkingIds = new Set<string>()
  yield* Effect.addFinalizer(() => Effect.promise(() => Promise.all(children.map((child) => child.kill()))))
  const apiOf = (slot: Slot): Api => apis[slots.indexOf(slot) % apis.length] as Api

  const loadNext = (): void => {
    const turn = turns[children.length]
    if (turn === undefined) return
    const { build, slot } = turn
    const [id, api] = [`n${slots.indexOf(slot) + 1}.${children.length + 1}`, apiOf(slot)]
    const seed = hasSeed ? peerOf(slots[0] as Slot) : undefined
    const isOfTwoInThree = slots.indexOf(slot) % 3 !== 2
    const checksFilters = build === "new" && isOfTwoInThree
    if (checksFilters) checkingIds.add(id)
    const role: Role = {
      ...slot,
      id,
      api,
      checksFilters,
      nodes,
      seed,
      history,
      store: storeOf(api),
      database
    }
    // The bundles are new in each run, so a shared cache would only grow.
    const env = { NODE_COMPILE_CACHE: join(home, "cache") }
    const command = [...slot.prefix, ...node(...noOptimiser, programs[build], JSON.stringify(role))]
    children.push(new Child(command, { name: id, env }))
  }

  const admit = (child: Child, slot: Slot, build: Build): void => {
    write({ is: "started", by: child.name, name: slot.name, api: apiOf(slot), build })
    child.type("join")
    void child.ended.then(({ code, signal, stderr, stdout }) => {
      const output = code === 0 ? "" : `\n${stdout.slice(-1_000)}${stderr.slice(-1_000)}`
      write({ is: "ended", by: child.name, how: `${signal ?? `exit code ${code}`}${output}` })
    })
  }

  /** Waits until nothing is missing. Dies at the first violation, because a broken cluster may never get there. */
  const awaitAll = Effect.fnUntraced(function* (missing: () => ReadonlyArray<string>) {
    for (let waited = 0; ; waited += lookInterval) {
      read()
      const lacks = missing()
      if (checker.violations.length > 0) return yield* Effect.die(new Error(checker.violations.join("\n")))
      if (lacks.length === 0) return
      if (waited >= stepTimeout) return yield* Effect.die(new Error(`timed out: ${lacks.slice(0, 20).join("; ")}`))
      yield* Effect.sleep(lookInterval)
    }
  })

  /** Waits until the job runs, both schedules have caught up, and every node has had each kind of message of every other. */
  const awaitTraffic = Effect.suspend(() => {
    const from = Date.now()
    return awaitAll(() => [
      ...(checker.hasLeader ? [] : ["no leader"]),
      ...checker.broadcasts.strangers(checker.live),
      ...apis.filter((api) => (checker.runs.get(api)?.due ?? 0) < from).map((api) => `no run with ${api}`),
      ...checker.live.flatMap(({ heard, id }) =>
        checker.live.filter((peer) => !heard.has(peer.id)).map((peer) => `${id} has no message of ${peer.id}`)
      )
    ])
  })

  const lacking = (count: string) => checker.tooLittle.filter((each) => each.includes(count))

  /** Waits until a process begins such work, unless the required count that depends on it has been reached. */
  const awaitWork = ({ begun, id }: Process, what: Work, count: string) => {
    read()
    const before = begun[what]
    return awaitAll(() => (lacking(count).length > 0 && begun[what] === before ? [`${id} begins no ${what}`] : []))
  }

  /** Waits until a process is in the middle of the work that a node has to finish, or to hand over, when it leaves. */
  const awaitBusy = Effect.fnUntraced(function* (leaver: Process) {
    const { api, build } = leaver
    const isLast = !checker.live.some((each) => each !== leaver && each.api === api && each.build === build)
    if (api === "Effect" && isLast) yield* awaitWork(leaver, "workflows", `moved from ${build}`)
    const what = api === "Effect" ? "streams" : "calls"
    yield* awaitWork(leaver, what, `${what} that ${build} nodes`)
  })

  /** Waits until the builds have exchanged every kind of traffic that needs no node to leave. */
  const awaitMixed = awaitAll(() => checker.tooLittle.filter((each) => !/handovers|moved|leaving/.test(each)))

  /** Waits until the filters of every node that checks them have held back messages. */
  const awaitFilters = awaitAll(() =>
    checker.live
      .filter(({ hasFiltered, id }) => checkingIds.has(id) && !hasFiltered)
      .map(({ id }) => `${id} still gets messages that it doesn't want`)
  )

  /** Runs the `gcluster` of each build against a node of the other. The first slot has been upgraded by now, and the last has not. */
  const visitBoth = Effect.forEach(
    [
      ["old", slots[0] as Slot],
      ["new", slots.at(-1) as Slot]
    ] as const,
    ([build, slot]) =>
      visit({ build, slot, home, protocol: hasSeed ? "tls" : "wss", names: slots.map(({ name }) => name) }),
    { discard: true }
  )

  loadNext()
  for (const [index, { build, slot }] of turns.entries()) {
    const [previous, child] = [children[index - nodes], children[index] as Child]
    loadNext()
    if (previous !== undefined) {
      yield* awaitBusy(checker.processes.get(previous.name) as Process)
      write({ is: "terminated", by: previous.name })
      previous.signal("SIGTERM")
      yield* awaitAll(() => (previous.outcome === undefined ? [`${previous.name} has not ended`] : []))
    }
    admit(child, slot, build)
    // The first nodes start one by one too, because all of them at once would starve each other on a small machine.
    const isListening = () => checker.processes.get(child.name)?.subscription !== undefined
    if (index < nodes - 1) yield* awaitAll(() => (isListening() ? [] : [`${child.name} has not joined`]))
    else yield* awaitAll(() => checker.unsettled)
    if (build === "new" && slot === slots[nodes >> 1]) {
      yield* awaitMixed
      yield* awaitTraffic
      yield* visitBoth
    }
    if (slot === slots.at(-1)) yield* awaitTraffic
    if (build === "new" && slot === slots.at(-1)) {
      yield* awaitAll(() => lacking("moved from old"))
      yield* awaitFilters
    }
  }
  for (const child of children) child.closeInput()
  yield* awaitAll(() => checker.live.filter(({ isQuiet }) => !isQuiet).map(({ id }) => `${id} still has a call`))
  yield* awaitAll(() => [
    ...checker.staleEntries,
    ...checker.brokenSubscriptions,
    ...checker.broadcasts.unheard,
    ...checker.errands.unfinished
  ])
  return checker.verdict()
})
