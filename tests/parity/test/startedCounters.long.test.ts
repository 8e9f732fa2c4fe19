/** Runs counters that start on demand, live in memory and are saved in `stop`, through generated deploys and faults. Each node has a random API. */
import { seeds } from "@gc/harness/size"
import { Effect, Random } from "effect"
import { assert, describe, expect, it } from "vitest"
import { keyFixture, type KeyNode, type Keys, type Start } from "./support/keys.ts"
import { apis } from "./support/situations.ts"

const gentle = ["join", "stop", "join and stop", "serve again", "pause", "rest"] as const
const rough = ["join", "join and stop", "kill", "cut", "refuse a link", "drop a link", "freeze", "split"] as const
type Event = (typeof gentle | typeof rough)[number]

interface Server extends KeyNode, Keys {
  state: "running" | "stopping" | "killed"
  served?: { close: () => Promise<void> }
}

/** A key on one node, from the beginning of its `start` to the end of its `stop`. */
interface Life {
  readonly key: string
  readonly server: Server
  unsaved: number
  commands: number
}

const runCounters = async (seed: number, events: ReadonlyArray<Event>) => {
  const fixture = await keyFixture({ seed, latency: 5, jitter: 20 })
  const { act, advance, network, run, sleep } = fixture
  const random = Effect.runSync(Random.withSeed(Random.Random, seed))
  const below = (limit: number) => Math.floor(random.nextDoubleUnsafe() * limit)
  const oneOf = <A>(some: ReadonlyArray<A>) => some[below(some.length)]!

  const nodes = new Set<Server>()
  const lives = new Set<Life>()
  const [saved, applied] = [new Map<string, number>(), new Map<string, number>()]
  const add = (key: string, change: number) => applied.set(key, (applied.get(key) ?? 0) + change)
  const problems: Array<string> = []
  const story: Array<string> = []
  const reasons = new Set<string>()
  /** A split or a long pause leaves its keys behind, because they may have run twice. */
  let era = 0
  const uncertain = new Set<number>()
  const isCertain = (key: string) => !uncertain.has(Number.parseInt(key))
  let [mayFail, isResting] = [false, false]

  const startOn =
    (server: Server): Start =>
    async (key, { close }) => {
      const other = lives.values().find((each) => each.key === key)
      const life: Life = { key, server, unsaved: 0, commands: 0 }
      if (server.state !== "killed") {
        if (other !== undefined && isCertain(key)) problems.push(`${key} is on ${other.server.host} and ${server.host}`)
        lives.add(life)
      }
      let count = saved.get(key) ?? 0
      await sleep(oneOf([1, 20, 400]))
      const increment = async () => {
        if (++life.commands > 1) problems.push(`${key} handles two calls at once`)
        if (below(10) === 0) close()
        await sleep(oneOf([1, 1, 30, 100]))
        life.commands--
        if (server.state === "killed") return 0
        life.unsaved++
        add(key, 1)
        return ++count
      }
      async function* watch() {
        yield count
      }
      const stop = async (reason: string) => {
        const last = count
        await sleep(oneOf([1, 50, 700]))
        if (server.state === "killed") return
        if (life.commands > 0 || count !== last) problems.push(`${key} has stopped during a call`)
        reasons.add(reason)
        saved.set(key, last)
        lives.delete(life)
      }
      return { handle: (input) => (input === "watch" ? watch() : increment()), stop }
    }
  const serve = async (server: Server) =>
    void (server.served = await server.serve(startOn(server), { idleTimeout: 600 }))

  let lastHost = 0
  const join = async (host = `s${++lastHost}`) => {
    const node = await fixture.boot(host, oneOf(apis), ["web", ...nodes.values().map((each) => each.host)])
    const server: Server = { ...node, ...(await node.open()), state: "running" }
    if (host !== "web") await serve(server)
    nodes.add(server)
  }

  const call = async (from: Server, key: string) => {
    const isStream = below(10) === 0
    await (isStream ? Array.fromAsync(from.watch(key)) : from.call(key)).catch(({ code, message }) => {
      if (from.state === "running" && !mayFail && !(isStream && code === "stopped"))
        problems.push(`${from.host}: ${message}`)
    })
  }
  /** All nodes call a new key at the same moment, five times a second. A few older keys are sometimes idle. */
  const pass = async (millis: number) => {
    for (const end = fixture.now() + millis; fixture.now() < end; await advance(Math.min(200, end - fixture.now()))) {
      for (const from of isResting ? [] : nodes) {
        for (const key of [`${era}-new-${fixture.now()}`, `${era}-old-${below(12)}`]) void call(from, key)
      }
    }
  }
  const during = async (step: Promise<unknown>) => {
    let isDone = false
    const done = step.finally(() => (isDone = true))
    while (!isDone) await pass(200)
    await done
  }
  const rest = async (millis: number) => {
    isResting = true
    await pass(millis)
    isResting = false
  }

  const stop = async (server: Server) => {
    server.signal()
    await sleep(oneOf([0, 30, 500]))
    nodes.delete(server)
    server.state = "stopping"
    await server.stop()
  }
  const kill = (server: Server) => {
    nodes.delete(server)
    server.state = "killed"
    server.kill()
    for (const life of lives) if (life.server === server && lives.delete(life)) add(life.key, -life.unsaved)
  }
  const isHealed = () =>
    nodes.values().every(({ cluster }) => {
      const members = act(cluster.members)
      return members.length === nodes.size && members.every(({ state }) => state === "alive")
    })
  const recover = async () => {
    await pass(2_000)
    for (let seconds = 0; !isHealed(); seconds++) {
      assert.isBelow(seconds, 120, `no recovery after: ${story.join("; ")}`)
      await rest(1_000)
    }
    await rest(33_000)
    if (lives.size > 0) problems.push(`${lives.size} idle keys are left`)
    mayFail = false
    if (uncertain.has(era)) era++
  }
  const fault = async (event: Event, server: Server) => {
    const { host } = server
    const other = oneOf([...nodes].filter((each) => each !== server)).host
    mayFail = true
    if (event === "kill") kill(server)
    else if (event === "cut") act(network.cut(host, other))
    else {
      if (event === "refuse a link") fixture.refuse(host, other)
      else if (event === "drop a link") act(network.blackhole([host, other]))
      else {
        uncertain.add(era)
        act(event === "split" ? network.partition([[host]]) : network.pause(host))
      }
      await pass(10_000)
      if (event === "freeze") act(network.resume(host))
      else fixture.heal()
    }
    await recover()
  }

  for (const host of ["web", undefined, undefined, undefined]) await run(join(host))
  // Each kind of event happens once, in a random order.
  const order = events.map((event) => [below(1_000), event] as const).toSorted(([a], [b]) => a - b)
  for (const [, event] of order) {
    await pass(oneOf([200, 1_000]))
    if (nodes.size <= 3) await during(join())
    const server = oneOf([...nodes].filter(({ host }) => host !== "web"))
    story.push(`${event} ${server.host}`)
    if (event === "join") await during(join())
    else if (event === "stop") await during(stop(server))
    else if (event === "join and stop") await during(Promise.all([join(), stop(server)]))
    else if (event === "serve again") await during(server.served!.close().then(() => serve(server)))
    else if (event === "rest") await rest(oneOf([600, 900, 1_200]))
    else if (event === "pause") {
      act(network.pause(server.host))
      await pass(oneOf([100, 1_500]))
      act(network.resume(server.host))
    } else await fault(event, server)
  }
  await recover()

  for (const [key, count] of applied) {
    if (isCertain(key) && count !== (saved.get(key) ?? 0)) problems.push(`${key} has ${saved.get(key)} of ${count}`)
  }
  assert.isEmpty(problems, `${problems.slice(0, 5).join("; ")}, after: ${story.join("; ")}`)
  return { logs: fixture.logs, reasons: [...reasons].toSorted() }
}

describe("keys that start on demand", () => {
  it.each(seeds(2, 100))(
    "run once, fail no call and lose nothing through joins, stops and idle ends (seed %i)",
    async (seed) => {
      const { logs, reasons } = await runCounters(seed, gentle)
      expect(reasons).toEqual(["closed", "idle", "shutdown"])
      expect(logs.filter((line) => line.includes("registry"))).toEqual([])
    }
  )

  it.each(seeds(1, 100))(
    "only lose what a killed node hasn't saved, and only run twice in a split or a long pause (seed %i)",
    async (seed) => {
      expect((await runCounters(seed, rough)).reasons).toEqual(expect.arrayContaining(["closed", "idle"]))
    }
  )
})
