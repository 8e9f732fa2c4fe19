/** What holds when a backlog of calls makes a server take a break, and the manual's advice for a backlog of messages. */
import { Address, Channel, Cluster, Observer, Peer } from "@gc/core"
import { Child, node } from "@gc/harness/Child"
import * as Procedures from "@gc/rpc/Procedures"
import * as Tcp from "@gc/transport-tcp"
import { Effect, Exit, Fiber, Layer, Schema, Scope, Semaphore, Stream } from "effect"
import { Rpc, RpcGroup } from "effect/rpc"
import { setImmediate, setTimeout as sleep } from "node:timers/promises"
import { describe, expect, it, onTestFinished, vi } from "vitest"
import { simulate } from "./support/simulated.ts"
import { type Api, type Code, same } from "./support/situations.ts"
import { cookie, start } from "./support/sockets.ts"

const block = (millis: number) => void Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, millis)
const range = (length: number) => Array.from({ length }, (_, index) => index)

const group = RpcGroup.make(Rpc.make("render", { payload: { id: Schema.Int }, success: Schema.Int }))

/** Serves `render`, and returns a function that closes the server. */
const serve = (handle: (id: number) => void): Code<() => Promise<void>> => ({
  node: (cluster) => {
    const server = cluster.serve("render", ({ id }) => (handle(id), id))
    return () => server.close()
  },
  effect: Effect.gen(function* () {
    const scope = yield* Scope.fork(yield* Effect.scope)
    const handlers = group.toLayer({ render: ({ id }) => Effect.sync(() => (handle(id), id)) })
    yield* Layer.buildWithScope(Layer.provide(Procedures.layerServer(group), handlers), scope)
    return () => Effect.runPromise(Scope.close(scope, Exit.void))
  })
})

const onDeparture = (note: (event: string) => void): Code<unknown> => ({
  node: (cluster) => cluster.on("left", () => note("Left")).on("down", () => note("Down")),
  effect: Cluster.Cluster.use(({ events }) =>
    Stream.filter(events, ({ _tag }) => _tag === "Left" || _tag === "Down").pipe(
      Stream.runForEach(({ _tag }) => Effect.sync(() => note(_tag))),
      Effect.forkScoped
    )
  )
})

const callerOf = async (server) => {
  const cluster = await (await start("node", [server])).on({ node: (cluster) => cluster })
  await cluster.awaitMembers(2)
  return cluster
}

/** A server whose first two calls use up its budget. The first sets a timer. `hooks` run after the step of their name. */
const busy = async (api: Api, millis = 1_800) => {
  const seen: Array<number | string> = []
  const hooks: Record<string, () => unknown> = {}
  const note = (step: number | string) => (seen.push(step), void hooks[step]?.())
  const server = await start(api)
  const close = await server.on(
    serve((id) => {
      if (id < 0) return
      if (id === 0) setTimeout(note, 0, "timer")
      if (id < 2) block(millis)
      note(id)
    })
  )
  await server.on(onDeparture(note))
  const caller = await callerOf(server)
  const call = (id: number) =>
    caller.call("render", { id }, { node: server.name, timeout: 60_000 }).catch(({ code }) => code)
  await call(-1)
  const run = async () => ({ answers: await Promise.all(range(5).map((id) => call(id))), seen })
  return { caller, close, hooks, run, seen, server }
}

const withBreak = { answers: range(5), seen: [0, 1, "timer", 2, 3, 4] }

describe("a server with a backlog of calls", () => {
  same("takes no break below its budget", range(5), async (api) => {
    const { seen } = await (await busy(api, 600)).run()
    return seen.slice(0, 5)
  })

  same("lets timers run once its budget is spent, and keeps the order", withBreak, async (api) =>
    (await busy(api)).run()
  )

  same("answers the waiting calls if it closes during a break", withBreak, async (api) => {
    const { close, hooks, run } = await busy(api)
    hooks.timer = close
    return run()
  })

  it("keeps its time for unsent messages if it leaves during a break", async () => {
    const { caller, hooks, run, server } = await busy("node")
    const rows = await server.on({ node: (cluster) => cluster.bytes("rows") })
    let received = 0
    void (async () => {
      for await (const _ of caller.bytes("rows")) await sleep(++received === 1 ? 1_000 : 0)
    })()
    hooks.timer = server.stop
    hooks[4] = () => {
      block(5_000)
      for (const _ of range(100)) rows.send(caller.self.name, new Uint8Array(60_000)).catch(() => {})
    }
    await run()
    await expect.poll(() => received, { timeout: 20_000 }).toBe(100)
  })

  it("lets a waiting handler's leave() wait for the one that began during the break", async () => {
    const { hooks, run, server } = await busy("node")
    const cluster = await server.on({ node: (own) => own })
    const leaves: Array<Promise<unknown>> = []
    let hasLeft = false
    hooks.timer = () => cluster.leave().then(() => (hasLeft = true))
    hooks[3] = () =>
      leaves.push(
        cluster
          .leave()
          .then(() => setImmediate())
          .then(() => hasLeft)
      )
    expect((await run()).answers).toEqual(range(5))
    expect(await Promise.all(leaves)).toEqual([true])
  })

  same("refuses the later calls if a handler closes it", [0, 1, "notServed", "notServed", "notServed"], async (api) => {
    const { close, hooks, run } = await busy(api)
    hooks[1] = close
    return (await run()).answers
  })

  same("runs the calls of a caller that leaves before it reports that", [...range(5), "Left"], async (api) => {
    const { caller, run, seen } = await busy(api)
    await Promise.all([run(), caller.leave()])
    await vi.waitUntil(() => seen.includes("Left"), 20_000)
    return seen.filter((step) => step !== "timer")
  })

  it("runs the calls of a caller that an Effect app disconnects during a break", async () => {
    const { caller, hooks, run, seen, server } = await busy("effect")
    hooks.timer = () => server.on({ effect: Cluster.Cluster.use((own) => own.disconnect(caller.self.name)) })
    await run()
    await vi.waitUntil(() => seen.includes("Down"), 20_000)
    expect(seen).toEqual([...withBreak.seen, "Down"])
  })

  same("takes no break in virtual time", range(5), async (api) => {
    const net = await simulate(api, ["web", "worker"])
    const seen: Array<number | string> = []
    const handle = (id: number) => {
      if (id === 0) void setImmediate().then(() => seen.push("turn"))
      if (id < 2) block(1_600)
      seen.push(id)
    }
    await net.on("worker", serve(handle))
    await net.advance(1)
    await net.on("web", {
      node: (cluster) => Promise.all(range(5).map((id) => cluster.call("render", { id }))),
      effect: Effect.flatMap(Procedures.makeClients(group), ({ any }) =>
        Effect.forEach(range(5), (id) => any.render({ id }), { concurrency: "unbounded" })
      )
    })
    return seen.slice(0, 5)
  })
})

/** Watches a node as `gcluster watch` does, and returns a function that disconnects. */
const observe = async (address: string) => {
  const { promise, resolve } = Promise.withResolvers()
  const peer = Peer.fromAddress(Address.parseUnsafe(address))
  const watching = Effect.flatMap(Observer.make({ cluster: "parity", cookie }), (observer) =>
    Stream.runForEach(observer.observe(peer), (event) => Effect.sync(() => resolve(event)))
  ).pipe(Effect.scoped, Effect.provide(Tcp.layer()), Effect.runFork)
  await promise
  return () => Effect.runPromise(Fiber.interrupt(watching))
}

describe("a process with a backlog of calls of 40 ms", () => {
  const startBusy = async (api: Api, twist: string) => {
    const program = node(new URL("programs/busy.mjs", import.meta.url), api, twist)
    const child = new Child(program, { name: api, env: { GC_COOKIE: cookie } })
    onTestFinished(async () => void (await child.kill()))
    const address = await child.until("its address", () => /^listening at (\S+)\n/m.exec(child.stdout)?.[1])
    return { address, caller: await callerOf({ addresses: [address] }), child }
  }
  const outcomeOf = async (api: Api, count: number, twist: string) => {
    const { address, caller, child } = await startBusy(api, twist)
    const stopObserving = twist === "observer" ? await observe(address) : undefined
    let downs = 0
    caller.on("down", () => downs++)
    const calls = range(count).map((id) => caller.call("render", { id }, { timeout: 60_000 }).catch(({ code }) => code))
    await calls[0].then(stopObserving)
    const answers = await Promise.all(calls)
    // A control frame among the requests makes the first pause count as two short ones, so only a later one is sure to be logged.
    if (count > 200)
      await child.until("its warning", () => /event loop .* blocked/.exec(child.stdout + child.stderr)?.[0])
    return { answers, downs }
  }
  const answered = (count: number) => ({ answers: range(count), downs: 0 })

  same("stays a member, even if an observer disconnects", answered(400), (api) => outcomeOf(api, 400, "observer"))
  same("stays a member if its handlers await before they work", answered(300), (api) => outcomeOf(api, 300, "awaits"))
  same("answers them all after a SIGTERM during a break", answered(90), (api) => outcomeOf(api, 90, "signal"))

  it.each(["node", "effect"] as const)("starts no waiting call if it exits during a break, with %s", async (api) => {
    const { caller, child } = await startBusy(api, "exit")
    const answers = await Promise.all(
      range(400).map((id) => caller.call("render", { id }, { timeout: 30_000 }).catch(({ code }) => code))
    )
    await child.endWithin(30_000)
    const [before, after] = child.stdout.split("exiting\n")
    expect(before).not.toContain("ran 399")
    expect(after).not.toMatch(/^ran /m)
    // A caller sends such a call to another server if there is one.
    const unserved = range(400).filter((id) => answers[id] === "notServed")
    expect(unserved.filter((id) => child.lines.includes(`ran ${id}`))).toEqual([])
  })

  it.each(["imported", "called"])("ends its break if gc was %s under fake timers", async (twist) =>
    expect(await outcomeOf("node", 90, twist)).toEqual(answered(90))
  )
})

/** A short job, and the most jobs that have run without a timer in between. */
const countedWork = () => {
  const counts = { done: 0, inARow: 0, most: 0 }
  const timer = setInterval(() => (counts.inARow = 0), 1)
  onTestFinished(() => clearInterval(timer))
  const work = () => {
    block(3)
    counts.most = Math.max(counts.most, ++counts.inARow)
    return ++counts.done
  }
  return { counts, work }
}

it("handlers that await start in order, and before a message that was sent behind their calls", async () => {
  const seen: Array<number | string> = []
  const server = await start("node")
  await server.on({
    node: (cluster) => {
      cluster.serve("render", async ({ id }) => void (id >= 0 && seen.push(id)))
      cluster.channel("notes").on("message", ({ message }) => seen.push(message))
    }
  })
  const caller = await callerOf(server)
  const notes = caller.channel("notes")
  await caller.call("render", { id: -1 })
  await Promise.all([...range(100).map((id) => caller.call("render", { id })), notes.send(server.name, "note")])
  await expect.poll(() => seen).toEqual([...range(100), "note"])
})

same("handlers of calls that take turns let timers run in between", { done: 100, most: 1 }, async (api) => {
  const { counts, work } = countedWork()
  let last = Promise.resolve()
  const inTurn = Semaphore.makeUnsafe(1).withPermit(Effect.map(Effect.yieldNow, work))
  const server = await start(api)
  await server.on({
    node: (cluster) => cluster.serve("render", () => (last = last.then(() => setImmediate())).then(work)),
    effect: Layer.build(Layer.provide(Procedures.layerServer(group), group.toLayer({ render: () => inTurn })))
  })
  const caller = await callerOf(server)
  await Promise.all(range(100).map((id) => caller.call("render", { id }, { timeout: 60_000 })))
  return { done: counts.done, most: counts.most }
})

describe("a reader that yields after each message of a backlog", () => {
  class Jobs extends Channel.Service<Jobs>()("Jobs", { name: "jobs", schema: Schema.Int }) {}
  const yielding = (work: () => void) => () => Effect.andThen(Effect.sync(work), Effect.yieldNow)
  const readers = {
    "a loop": (work) => async (cluster) => {
      for await (const _ of cluster.channel("jobs")) {
        work()
        await setImmediate()
      }
    },
    "a stream": (work) => Jobs.use(({ messages }) => Stream.runForEach(messages, yielding(work))),
    "a layerHandler": (work) => Layer.launch(Jobs.layerHandler(yielding(work)))
  }

  it.each(Object.keys(readers))("lets timers run in between, in %s", async (kind) => {
    const { counts, work } = countedWork()
    const reader = readers[kind](work)
    const worker = await start(kind === "a loop" ? "node" : "effect")
    await worker.on({
      node: (cluster) => void reader(cluster),
      effect: Effect.suspend(() => Effect.forkScoped(Effect.provide(reader, Jobs.layer)))
    })
    const jobs = (await callerOf(worker)).channel("jobs")
    await Promise.all(range(100).map((id) => jobs.send(worker.name, id)))
    await vi.waitUntil(() => counts.done === 100, 20_000)
    expect(counts.most).toBeLessThanOrEqual(2)
  })
})
