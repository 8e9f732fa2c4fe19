/** The places in a running cluster of `@gc/node`. */
import {
  type Cluster,
  type Hold,
  type Leader,
  procedure as procedureOf,
  type Server,
  type StandardSchema,
  type Started
} from "@gc/node"
import { livePage } from "@gc/node/page"
import type { EventEmitter } from "node:events"
import { setImmediate as turn, setTimeout as sleep } from "node:timers/promises"
import { ignore, never, type Source } from "../awkward.ts"
import { codeOf, expectThat, start } from "../checks.ts"
import type { NodeScene } from "../nodeScene.ts"
import { only, type Place as AnyPlace, type Places, placesOn } from "../place.ts"

type Place = AnyPlace<NodeScene>

const { argument, each, keyed, options } = placesOn<NodeScene>()

const schemaOf = (validate: (value: unknown) => unknown): StandardSchema<never> => ({
  "~standard": { version: 1, vendor: "test", validate, jsonSchema: { input: () => ({}) } } as never
})
const accept = (value: unknown) => ({ value })
const anything = schemaOf(accept)

const readAll = async (items: AsyncIterable<unknown>): Promise<void> => {
  let count = 0
  for await (const _ of items) if (++count === 3) break
}

const leaveOf = (scene: NodeScene, node: Cluster) => () => {
  scene.isOver = true
  return node.leave()
}

type Handler = (act: (ordinary: () => unknown) => () => never) => (...args: Array<never>) => unknown

interface Serving {
  readonly handler?: Handler
  readonly schema?: "input" | "output" | "yields"
  readonly hook?: "startSpan" | "endSpan" | "extract"
  readonly isStream?: boolean
  /** Whether the caller gives up before the callback runs. */
  readonly isCancelled?: boolean
}

/** A place within a call from `a` to `b`. */
const serving = ({ handler, hook, isCancelled, isStream, schema }: Serving): Place => ({
  callback: async (scene, actor) => {
    const { a, b } = scene
    const procedure = { name: "work", input: anything, output: anything, yields: anything }
    const settings = { timeout: isCancelled ? 50 : 5_000, node: b.self.name }
    const call = () =>
      isStream ? readAll(a.stream(procedure, 1 as never, settings)) : a.call(procedure, 1 as never, settings)
    const runsOn = schema === "output" || schema === "yields" ? a : b
    const reach = { leave: leaveOf(scene, runsOn), close: () => server.close(), again: call }
    if (schema !== undefined) procedure[schema] = schemaOf(actor.as(accept, reach))
    if (hook !== undefined) scene.hooks[hook] = actor.as(ignore, reach)
    const handle = handler?.((ordinary) => actor.as(ordinary, reach)) ?? (() => 1)
    const server: ReturnType<Cluster["serve"]> = b.serve(
      schema === "input" ? procedure : ("work" as never),
      handle as never
    )
    const { hasFailed, result } = await scene.settle(call)
    await scene.until(() => actor.calls > 0)
    const isLost = hasFailed && codeOf(result) === "timeout" && !isCancelled && actor.kind !== "waits"
    expectThat(!isLost, "unsettled", "the callback has ended, but the caller has waited until its timeout")
    actor.calm()
    await scene.expectIdle(server)
  }
})

/** A place in the life of a key that `b` starts for a call from `a`. `startWith` returns the `start` that contains the callback. */
const ofStartedKey = (startWith: (callback: () => never) => () => Started): Place => ({
  callback: async (scene, actor) => {
    const { a, b, net, uses } = scene
    const [caller, rooms] = await net.run(Promise.all([a.registry(`rooms${uses}`), b.registry(`rooms${uses}`)]))
    const call = () => caller.call("key", 1, { timeout: 5_000 })
    const ordinary = () => ({ handle: ignore, stop: ignore })
    const callback = actor.as(ordinary, { leave: leaveOf(scene, b), close: () => server.close(), again: call })
    const server: Server = rooms.serve(startWith(callback), { idleTimeout: 100, stopTimeout: 1_000 })
    await scene.settle(call)
    await scene.until(() => actor.calls > 0)
    actor.calm()
    await scene.settle(() => server.close())
  }
})

const aborted = (signal: AbortSignal): Promise<unknown> =>
  new Promise((resolve) => (signal.aborted ? resolve(0) : signal.addEventListener("abort", resolve)))

const afterAbort: Handler =
  (act) =>
  (_, { signal }) =>
    aborted(signal).then(act(ignore))

const iterating =
  (method: "next" | "return"): Handler =>
  (act) =>
  () => {
    const iterator = { next: async () => ({ done: false, value: 1 }), return: async () => ({ done: true }) }
    return { [Symbol.asyncIterator]: () => ({ ...iterator, [method]: act(iterator[method]) }) }
  }

/** A place in which a handler returns a stream. */
const returning = (use: (scene: NodeScene) => unknown, isLate = false): Place => ({
  source: async (scene, make) => {
    let source: Source | undefined
    const server = scene.b.serve("work", (_, { signal }) => {
      const answer = () => (source = make(signal)).items
      return isLate ? aborted(signal).then(answer) : answer()
    })
    await scene.settle(() => use(scene))
    expectThat(await scene.until(() => source !== undefined), "setup", "the handler was never called")
    // Garbage is collected, and files are opened and closed, in real time.
    await turn()
    globalThis.gc?.()
    await sleep(20)
    await scene.expectIdle(server)
    await sleep(20)
    expectThat(source?.isReleased?.() ?? true, "leak", "the stream was not released")
  }
})

/** Something that passes messages from `a` to `b`. */
interface Medium {
  readonly send: (message: unknown) => unknown
  readonly emitter: EventEmitter
  readonly event: string
  readonly close: () => unknown
}

type Open = (
  scene: NodeScene,
  schemas: { readonly a?: StandardSchema<never>; readonly b?: StandardSchema<never> }
) => Promise<Medium>

const media: Readonly<Record<string, Open>> = {
  "a channel": async ({ a, b }, schemas) => {
    const [from, to] = [a.channel("news"), b.channel("news", { schema: schemas.b })]
    return { send: (message) => from.broadcast(message), emitter: to, event: "message", close: () => to.close() }
  },
  topics: async ({ a, b, net, uses }, schemas) => {
    const from = a.topics<unknown>(`news${uses}`, { schema: schemas.a })
    const subscribing = b.topics(`news${uses}`, { schema: schemas.b }).subscribe("x")
    await net.advance(100)
    const to = await net.run(subscribing)
    return { send: (message) => from.publish("x", message), emitter: to, event: "message", close: () => to.close() }
  },
  "a presence": async ({ a, b, net }, schemas) => {
    const from = await net.run(a.presence<unknown>("news", { schema: schemas.a }))
    const to = await net.run(b.presence("news", { schema: schemas.b }))
    await net.advance(100)
    let keys = 0
    const close = () => Promise.all([from.close(), to.close()])
    return { send: (value) => from.publish(`key${keys++}`, value), emitter: to, event: "change", close }
  }
}

/** Checks that an ordinary message still arrives. */
const expectDelivery = async (scene: NodeScene, { emitter, event, send }: Medium): Promise<void> => {
  let hasArrived = false
  emitter.on(event, () => (hasArrived = true))
  await scene.settle(() => send("again"))
  expectThat(await scene.until(() => hasArrived), "broken", "later messages no longer arrive")
}

const messaging = (open: Open, role: "a" | "b" | "listener" | "toJSON"): Place => ({
  isListener: role === "listener",
  // JSON does not wait for a promise, so nobody can handle its rejection.
  ...(role === "toJSON" && { only: "throws" }),
  callback: async (scene, actor) => {
    let isClosed = false
    const node = role === "a" || role === "toJSON" ? scene.a : scene.b
    const close = () => ((isClosed = true), medium.close())
    const act = actor.as(accept, { leave: leaveOf(scene, node), close, again: () => medium.send(2) })
    const medium: Medium = await open(scene, role === "a" || role === "b" ? { [role]: schemaOf(act) } : {})
    medium.emitter.on(medium.event, role === "listener" ? act : ignore)
    await scene.settle(() => medium.send(role === "toJSON" ? { toJSON: act } : 1))
    await scene.until(() => actor.calls > 0)
    actor.calm()
    // A channel keeps its messages in order, so it waits for its schema.
    const isHeldUp = actor.kind === "waits" && open === media["a channel"] && role === "b"
    if (!isClosed && !scene.isOver && !isHeldUp) await expectDelivery(scene, medium)
    await scene.settle(medium.close)
  }
})

const listening = (
  event: string,
  cause: (scene: NodeScene) => unknown,
  leaderOf?: (scene: NodeScene) => Leader
): Place => ({
  isListener: true,
  callback: async (scene, actor) => {
    const leader = leaderOf?.(scene)
    const emitter = (leader ?? scene.b) as unknown as EventEmitter
    const close = () => leader?.end() ?? emitter.off(event, listener)
    const listener: () => void = actor.as(ignore, { leave: leaveOf(scene, scene.b), close, again: () => cause(scene) })
    let others = 0
    const other = () => others++
    emitter.on(event, listener).on(event, other)
    await scene.settle(() => cause(scene))
    await scene.until(() => actor.calls > 0)
    actor.calm()
    expectThat(others > 0, "broken", "the next listener did not get the event")
    emitter.off(event, listener).off(event, other)
    await scene.settle(() => leader?.end())
  }
})

const everySecond = { cron: "* * * * * *", settle: 0, catchUp: 2_000, lastRun: () => undefined }

/** A place within a job. Its node has to be able to leave, whatever the job does. */
const working = (begin: (b: Cluster, act: () => never) => { end(): Promise<void> }, goesOn: boolean): Place => ({
  callback: async (scene, actor) => {
    const job = begin(scene.b, actor.as(ignore, { leave: leaveOf(scene, scene.b), close: () => job.end() }))
    await scene.net.advance(3_000)
    if (goesOn && (actor.kind === "throws" || actor.kind === "rejects"))
      expectThat(await scene.until(() => actor.calls > 2), "broken", "the schedule does not go on")
    // `end()` waits for a job, but `leave()` only for a while.
    await scene.settle(actor.kind === "waits" ? leaveOf(scene, scene.b) : () => job.end())
    actor.calm()
  }
})

const storing = (b: Cluster, methods: object) =>
  b.schedule(
    "job",
    { ...everySecond, lastRun: undefined, store: { get: () => undefined, set: ignore, ...methods } },
    ignore
  )

const leading = (b: Cluster, job: Parameters<Leader["run"]>[0]) => {
  const leader = b.leader("job", { settle: 0 })
  leader.run(job).catch(ignore)
  return leader
}

const abortedWith = (operation: (scene: NodeScene, signal: AbortSignal) => unknown): Place => ({
  value: async (scene, reason) => {
    const server = scene.b.serve("work", never)
    const controller = new AbortController()
    const outcome = start(() => operation(scene, controller.signal))
    await scene.net.advance(100)
    controller.abort(reason)
    await scene.net.advance(100)
    expectThat(outcome.isSettled, "unsettled", "the operation goes on after its signal has aborted")
    await scene.expectIdle(server)
  }
})

const abortedCall = abortedWith(({ a }, signal) => a.call("work", 1, { signal }))
const timeout = 5_000
let updates = 0

export const nodePlaces: Places<NodeScene> = {
  "the name of a call": argument(({ a }, name) => a.call(name)),
  "the message of call": argument(({ a }, message) => a.call("ping", message)),
  "the message of callAll": argument(({ a }, message) => a.callAll("ping", message)),
  "the message of stream": argument(({ a }, message) => readAll(a.stream("ping", message))),
  ...options("call", ["node", "key", "headers", "timeout", "signal"], ({ a }, given) => a.call("ping", 1, given)),
  ...options("callAll", ["headers"], ({ a }, given) => a.callAll("ping", 1, given)),
  "a header": argument(({ a }, tenant) => a.call("ping", 1, { headers: { tenant } })),
  "the name of serve": argument(({ b }, name) => b.serve(name, ignore).close()),
  "the handler of serve": argument(({ b }, handler) => b.serve("work", handler).close()),
  "the schema of a procedure": argument(({ a }, output) =>
    a.call({ name: "ping", input: anything, output }, 1 as never)
  ),
  "the name of procedure": argument(({ a }, name) =>
    a.call(procedureOf(name, { input: anything, output: anything }), 1 as never)
  ),
  "the reason of an aborted call": abortedCall,
  "the reason of an aborted call with tracing": { ...abortedCall, isTraced: true },
  "the reason of an aborted stream": abortedWith(({ a }, signal) => readAll(a.stream("work", 1, { signal }))),
  "the reason of an aborted callAll": abortedWith(({ a }, signal) => a.callAll("work", 1, { signal })),
  "the reason of an aborted wait": abortedWith(({ a }, signal) => a.awaitMembers(3, { signal })),
  "an item of a stream": {
    value: async (scene, item) => {
      const server = scene.b.serve("work", () => only(item))
      const { result } = await scene.settle(() => readAll(scene.a.stream("work", 1, { timeout })))
      expectThat(codeOf(result) !== "timeout", "unsettled", "the caller has waited until its timeout")
      await scene.expectIdle(server)
    }
  },
  "an issue of a schema": {
    value: async (scene, odd) => {
      const results = [
        { issues: odd },
        { issues: [odd] },
        { issues: [{ message: odd }] },
        { issues: [{ message: "no", path: odd }] }
      ]
      for (const result of results) {
        const output = schemaOf(async () => result)
        await scene.settle(() => scene.a.call({ name: "ping", input: anything, output }, 1 as never))
      }
    }
  },
  "a handler": serving({ handler: (act) => act(ignore) }),
  "a handler with tracing": { ...serving({ handler: (act) => act(ignore) }), isTraced: true },
  "a handler of a stream": serving({ handler: (act) => act(ignore), isStream: true }),
  "a handler whose caller has given up": serving({ handler: afterAbort, isCancelled: true }),
  "the iterable of a stream": serving({
    handler: (act) => () => ({ [Symbol.asyncIterator]: act(() => only(1)[Symbol.asyncIterator]()) }),
    isStream: true
  }),
  "next of a stream": serving({ handler: iterating("next"), isStream: true }),
  "return of a stream": serving({ handler: iterating("return"), isStream: true }),
  "toJSON of an answer": { ...serving({ handler: (act) => () => ({ toJSON: act(() => 1) }) }), only: "throws" },
  "the input schema": serving({ schema: "input" }),
  "the output schema": serving({ schema: "output" }),
  "the schema of items": serving({ schema: "yields", isStream: true }),
  ...keyed(["startSpan", "endSpan", "extract"], (hook) => ({
    [`${hook} of OpenTelemetry`]: { ...serving({ hook: hook as "extract" }), isTraced: true, only: "throws" }
  })),
  "a stream that is read": returning(({ a }) => readAll(a.stream("work", 1, { timeout }))),
  "a stream that answers call": returning(({ a }) => a.call("work", 1, { timeout })),
  "a stream whose reader has given up": returning(({ a }) => readAll(a.stream("work", 1, { timeout: 50 })), true),
  "a stream whose caller has given up": returning(({ a }) => a.call("work", 1, { timeout: 50 }), true),
  "a stream that its reader drops": returning(({ a }) => a.stream("work", 1, { timeout }).next()),

  ...each(media, (name, open) => ({
    [`a message of ${name}`]: {
      value: async (scene, message) => {
        const medium = await open(scene, {})
        medium.emitter.on(medium.event, ignore)
        await scene.settle(() => medium.send(message))
        await expectDelivery(scene, medium)
        await scene.settle(medium.close)
      }
    },
    [`toJSON in ${name}`]: messaging(open, "toJSON"),
    [`the receiver's schema in ${name}`]: messaging(open, "b"),
    ...(name !== "a channel" && { [`the sender's schema in ${name}`]: messaging(open, "a") }),
    [`a listener of ${name}`]: messaging(open, "listener")
  })),
  "the name of a channel": argument(({ a }, name) => a.channel(name).close()),
  ...options("channel", ["schema"], ({ a }, given) => a.channel("other", given).close()),
  "the receiver of send": argument(({ a }, node) => a.channel("other").send(node, 1)),
  ...options("send", ["signal"], ({ a, b }, given) => a.channel("other").send(b.self.name, 1, given)),
  "a message of a byte channel": argument(({ a }, message) => a.bytes("bytes").broadcast(message)),
  "the name of topics": argument(({ a }, name) => a.topics(name)),
  ...options("topics", ["bytes"], ({ a }, given) => a.topics("other", given)),
  "the topic of publish": argument(({ a }, topic) => a.topics("other").publish(topic, 1)),
  "the topic of subscribe": argument(({ a }, topic) => a.topics("other").subscribe(topic)),
  ...options("subscribe", ["signal"], ({ a }, given) => a.topics("other").subscribe("x", given)),
  ...options("drain", [], ({ a }, given) => a.topics("other").drain(given)),
  "a message of byte topics": argument(({ a }, message) => a.topics("bytes", { bytes: true }).publish("x", message)),
  "the name of a cache": argument(({ a }, name) => a.cache(name, { lookup: ignore })),
  ...options("cache", ["lookup", "capacity", "maxAge"], ({ a, uses }, given) => a.cache(`other${uses}`, given), {
    lookup: ignore
  }),
  "the key of a cache": argument(async ({ a }, key) => {
    const cache = await a.cache("keys", { lookup: ignore })
    await Promise.all([cache.get(key), cache.invalidate(key)])
  }),
  "the lookup of a cache": {
    callback: async (scene, actor) => {
      const lookup = actor.as(ignore, { leave: leaveOf(scene, scene.a) })
      const cache = await scene.net.run(scene.a.cache(`lookup${scene.uses}`, { lookup }))
      const reading = start(() => cache.get("key"))
      await scene.net.advance(100)
      actor.calm()
      if (actor.kind === "throws" || actor.kind === "rejects") {
        expectThat(reading.isSettled, "unsettled", "the read goes on after its lookup has failed")
        expectThat(!(await scene.settle(() => cache.get("key"))).hasFailed, "broken", "the failure was cached")
      }
    }
  },
  "the write of a cache": argument(async ({ a }, write) =>
    (await a.cache("keys", { lookup: ignore })).change("key", write)
  ),
  "the name of a registry": argument(({ a }, name) => a.registry(name)),
  ...options("registry", ["input", "output", "yields"], ({ a, uses }, given) => a.registry(`other${uses}`, given)),
  ...options("hold", ["keepOnShutdown", "signal"], async ({ a }, given) =>
    (await a.registry("keys")).hold("key", ignore, given).end()
  ),
  ...options("a call to a key", ["timeout", "repeatable", "wait", "signal"], async ({ a }, given) => {
    const registry = await a.registry("keys")
    registry.hold("key", ignore)
    await registry.call("key", 1, given)
  }),
  "the key of a registry": argument(async ({ a }, key) => {
    const registry = await a.registry("keys")
    const held = registry.hold(key, ignore)
    await registry.call(key, registry.holderOf(key))
    held.end()
  }),
  "the input of a call to a key": argument(async ({ a, b }, input) => {
    const [caller, holder] = await Promise.all([a.registry("keys"), b.registry("keys")])
    holder.hold("key", ignore)
    await caller.call("key", input)
  }),
  "the input of a stream from a key": argument(async ({ a, b }, input) => {
    const [caller, holder] = await Promise.all([a.registry("keys"), b.registry("keys")])
    holder.hold("key", () => ReadableStream.from([1, 2]))
    await Array.fromAsync(caller.stream("key", input, { wait: false }))
  }),
  "the handler of a key": {
    callback: async (scene, actor) => {
      const { a, b, net } = scene
      const [caller, holder] = await net.run(Promise.all([a.registry("keys"), b.registry("keys")]))
      const call = () => caller.call("key", 1, { timeout: 5_000 })
      const handler = actor.as(ignore, { leave: leaveOf(scene, b), close: () => held.end(), again: call })
      const held: Hold = holder.hold("key", handler)
      await scene.settle(call)
      actor.calm()
      held.end()
    }
  },
  ...options("serve of a registry", ["concurrency", "idleTimeout", "stopTimeout"], async ({ a, uses }, given) =>
    (await a.registry(`served${uses}`)).serve(() => ({ handle: ignore, stop: ignore }), given).close()
  ),
  "the start of a key": ofStartedKey((start) => start),
  "the handler of a started key": ofStartedKey((handle) => () => ({ handle, stop: ignore })),
  "the stop of a key": ofStartedKey((stop) => () => ({ handle: ignore, stop })),
  "the name of a presence": argument(async ({ a }, name) => (await a.presence(name)).close()),
  ...options("presence", [], async ({ a }, given) => (await a.presence("closed", given)).close()),
  "the key of an entry": argument(async ({ a }, key) => (await a.presence("other")).publish(key, 1).end()),
  "the name of a group": argument(async ({ a }, name) => (await a.presence("other")).group(name).publish("key").end()),
  "the key of get": argument(async ({ a }, key) => (await a.presence("other")).get(key)),
  "the update of an entry": argument(async ({ a }, value) =>
    (await a.presence("other")).publish("key", 1).update(value)
  ),

  "the metadata": argument(({ a }, metadata) => a.updateMetadata(metadata)),
  "an entry of the metadata": argument(({ a }, role) => a.updateMetadata({ role })),
  "the key of annotate": argument(({ a }, key) => a.annotate(key, "x")),
  "the value of annotate": argument(({ a }, value) => a.annotate("role", value)),
  "the promise of waitUntil": argument(({ a }, promise) => a.waitUntil(promise)),
  "the members of awaitMembers": argument(({ a }, members) => a.awaitMembers(members, { timeout })),
  ...options("awaitMembers", ["timeout"], ({ a }, given) => a.awaitMembers(2, given)),
  "the peer of diagnose": argument(({ a }, peer) => a.diagnose(peer)),
  "the format of metrics": argument(({ a }, format) => a.metrics(format)),
  "a listener of updated": listening("updated", ({ a }) => a.annotate("time", String(updates++))),
  "a listener of left": listening("left", (scene) => leaveOf(scene, scene.a)()),
  "a listener of leaving": listening("leaving", (scene) => leaveOf(scene, scene.b)()),
  "a listener of handlerError": listening("handlerError", async ({ a, b }) => {
    const server = b.serve("work", () => Promise.reject(new Error("no")))
    await a.call("work").catch(ignore)
    await server.close()
  }),
  "a listener of a leader": listening("change", ignore, ({ b }) => b.leader("job", { settle: 10 })),
  log: {
    callback: async (scene, actor) => {
      const medium = await (media["a channel"] as Open)(scene, { b: schemaOf(() => ({ issues: [] })) })
      const again = () => medium.send(1)
      scene.hooks.log = actor.as(ignore, { leave: leaveOf(scene, scene.b), close: medium.close, again })
      medium.emitter.on(medium.event, ignore)
      await scene.settle(again)
      await scene.until(() => actor.calls > 0)
      actor.calm()
      await scene.settle(medium.close)
    }
  },
  admit: {
    callback: async (scene, actor) => {
      scene.hooks.admit = actor.as(() => true, { leave: leaveOf(scene, scene.b) })
      scene.net.kill("a")
      await scene.settle(() => scene.net.restart("a"))
      actor.calm()
      expectThat(await scene.until(() => scene.isOver || scene.a.members.length === 2), "broken", "no node can join")
    }
  },

  ...options("livePage", ["token", "hosts"], ({ a }, given) => livePage(a, given)),
  "the cluster of livePage": argument((_, cluster) => livePage(cluster)),

  "the name of a leader": argument(({ b }, name) => b.leader(name).end()),
  ...options("leader", ["minMembers", "settle"], ({ b }, given) => b.leader("job", given).end()),
  "the name of a schedule": argument(({ b }, name) => b.schedule(name, everySecond, ignore).end()),
  ...options(
    "schedule",
    ["cron", "timeZone", "missed"],
    ({ b }, given) => b.schedule("job", given, ignore).end(),
    everySecond
  ),
  "the argument of run": argument(async ({ b }, job) => {
    const leader = b.leader("job", { settle: 0 })
    await Promise.all([leader.run(job), leader.end()])
  }),
  lastRun: working((b, lastRun) => b.schedule("job", { ...everySecond, lastRun }, ignore), true),
  "get of the store of a schedule": working((b, get) => storing(b, { get }), false),
  "set of the store of a schedule": working((b, set) => storing(b, { set }), false),
  "a scheduled run": working((b, run) => b.schedule("job", everySecond, run), true),
  "the job of a leader": working(leading, false),
  "a job that is stopping": working((b, act) => leading(b, ({ signal }) => aborted(signal).then(act)), false)
}
