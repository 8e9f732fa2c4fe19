/** Runs the files of src/pubsub against the libraries in scripts/tools/pubsub, on two nodes that are linked over TCP. */
import { type Cluster, join as joinCluster, type Subscription, type Topics } from "@gc/node"
import { execFile } from "node:child_process"
import { cpSync, mkdtempSync, readFileSync, rmSync, symlinkSync, writeFileSync } from "node:fs"
import { tmpdir } from "node:os"
import { join } from "node:path"
import { pathToFileURL } from "node:url"
import { promisify } from "node:util"
import { afterAll, assert, beforeAll, describe, expect, it, onTestFinished } from "vitest"
import { root } from "@gc/harness/markdown"

const page = "docs/guides/pubsub-libraries.md"

const examples = join(root, "apps/examples/src/pubsub")

const load = <Module>(...path: ReadonlyArray<string>): Promise<Module> =>
  import(pathToFileURL(join(...path)).href) as Promise<Module>

const eventually = <A>(read: () => A) => expect.poll(read, { timeout: 25_000, interval: 5 })

let folder = ""

beforeAll(async () => {
  const { ensureTools } = await load<{ ensureTools: (name: string) => Promise<string> }>(
    root,
    "scripts/setup/install.mjs"
  )
  const tools = await ensureTools("pubsub")
  folder = mkdtempSync(join(tmpdir(), "gc-pubsub-"))
  symlinkSync(join(tools, "node_modules"), join(folder, "node_modules"))
  writeFileSync(join(folder, "yoga.mjs"), 'export * from "graphql-yoga"\n')
  writeFileSync(join(folder, "filter.mjs"), 'export { withFilter } from "graphql-subscriptions"\n')
}, 180_000)

afterAll(() => rmSync(folder, { recursive: true, force: true }))

/** Starts a node with its own copy of the examples, and imports one of them. `name` is the name of its topics. */
const startNode = async <Module>(file: string, name: string, seeds: ReadonlyArray<string>) => {
  const cluster = await joinCluster(
    {
      cluster: "shop",
      cookie: `hex:${"5a".repeat(32)}`,
      transport: { tcp: { host: "127.0.0.1", port: 0 } },
      discovery: { static: { nodes: seeds } }
    },
    { environment: false, signals: false, log: () => {} }
  )
  onTestFinished(() => cluster.leave())

  const bytes = name === "mqemitter"
  const topics = (bytes ? cluster.topics(name, { bytes }) : cluster.topics(name)) as Topics
  const [publish, subscribe] = [topics.publish.bind(topics), topics.subscribe.bind(topics)]
  const subscriptions: Array<Subscription<unknown>> = []
  topics.subscribe = async (topic, options) => {
    const subscription = await subscribe(topic, options)
    subscriptions.push(subscription)
    return subscription
  }
  /** Makes gc really lose the next message: more follows it than a queue can hold, so the queue is dropped. */
  const loseNextMessage = (): void => {
    topics.publish = (topic, message) => {
      topics.publish = publish
      publish(topic, message)
      const flood = bytes ? new Uint8Array(1_000_000) : "x".repeat(1_000_000)
      return Array.from({ length: 9 }, () => publish("flood", flood)).every(Boolean)
    }
  }

  const own = join(folder, cluster.self.instance)
  cpSync(examples, own, { recursive: true })
  writeFileSync(join(own, "cluster.mjs"), "export let cluster\nexport const provide = (node) => (cluster = node)\n")
  const { provide } = await load<{ provide: (node: Cluster) => void }>(own, "cluster.mjs")
  provide(cluster)
  return { ...(await load<Module>(own, file)), cluster, topics, subscriptions, loseNextMessage }
}

/** Starts two nodes, and waits until each has seen the other open the topics. A message before that would cause a gap. */
const startPair = async <Module>(file: string, name: string) => {
  const a = await startNode<Module>(file, name, [])
  const b = await startNode<Module>(file, name, a.cluster.self.addresses)
  for (const { cluster } of [a, b]) {
    await eventually(() => cluster.members.filter(({ metadata }) => `topics.${name}` in metadata).length).toBe(2)
  }
  // Subscribing waits until the nodes have greeted each other.
  for (const { subscriptions, topics } of [a, b]) {
    await topics.subscribe("greeted")
    subscriptions.pop()?.close()
  }
  return { a, b }
}

/** Waits until a subscription is closed, which ends its loops. */
const expectClosed = async (subscription: Subscription<unknown> | undefined): Promise<void> => {
  assert(subscription !== undefined)
  let isClosed = false
  void (async () => {
    for await (const _ of subscription);
    isClosed = true
  })()
  await eventually(() => isClosed).toBe(true)
}

describe("the manual's page about adapters for pub/sub libraries", () => {
  it("names the versions that these tests run", () => {
    const manifest = readFileSync(join(root, "scripts/tools/pubsub/package.json"), "utf8")
    const { graphql: _, ...libraries } = (JSON.parse(manifest) as { devDependencies: Record<string, string> })
      .devDependencies
    const rows = readFileSync(join(root, page), "utf8").matchAll(/^\| \[([\w-]+)\]\S+ \| ([\d.]+) \|/gm)
    expect(Object.fromEntries(Array.from(rows, ([, name, version]) => [name, version]))).toEqual(libraries)
  })
})

interface Resolvers {
  readonly resolvers: unknown
  readonly reportProgress: (job: string, percent: number) => unknown
}

interface Yoga {
  readonly createSchema: (options: object) => unknown
  readonly createYoga: (options: object) => { readonly fetch: typeof fetch }
}

/** The progress that the database has for every job. */
const stored = 50

/** Subscribes to a job as a client of a GraphQL server, over server-sent events. */
const watch = async (node: Resolvers & { readonly subscriptions: ReadonlyArray<unknown> }, job: string) => {
  const { createSchema, createYoga } = await load<Yoga>(folder, "yoga.mjs")
  const typeDefs = ["type Query { unused: Int }", readFileSync(join(examples, "schema.graphql"), "utf8")]
  const context = { db: { readProgress: async () => stored } }
  const yoga = createYoga({ schema: createSchema({ typeDefs, resolvers: node.resolvers }), context })
  const before = node.subscriptions.length
  const query = encodeURIComponent(`subscription { progress(job: "${job}") }`)
  const { body } = await yoga.fetch(`/graphql?query=${query}`, { headers: { accept: "text/event-stream" } })
  assert(body !== null)
  const reader = body.getReader()
  let text = ""
  const reading = (async () => {
    for (let next = await reader.read(); !next.done; next = await reader.read()) {
      text += Buffer.from(next.value as Uint8Array).toString()
    }
  })()
  const stop = () => Promise.allSettled([reader.cancel(), reading])
  onTestFinished(async () => void (await stop()))
  await eventually(() => node.subscriptions.length).toBe(before + 1)
  const progress = () =>
    Array.from(text.matchAll(/^data: (.+)\n/gm), ([, json = ""]) => Number(/"progress":(\d+)/.exec(json)?.[1]))
  return { progress, stop }
}

describe.each([
  ["GraphQL without an adapter", "resolvers.mjs"],
  ["the adapter for graphql-subscriptions", "apollo-resolvers.mjs"],
  ["the adapter for GraphQL Yoga", "yoga-resolvers.mjs"]
])("subscriptions that use %s", (_, file) => {
  it("deliver a message once to the clients of its topic on both nodes", async () => {
    const { a, b } = await startPair<Resolvers>(file, "graphql")
    const [local, remote, other] = [await watch(a, "7"), await watch(b, "7"), await watch(b, "8")]
    await a.reportProgress("7", 10)
    await a.reportProgress("7", 20)
    await a.reportProgress("8", 30)
    for (const client of [local, remote]) await eventually(client.progress).toEqual([10, 20])
    await eventually(other.progress).toEqual([30])
  })

  it("are closed for a client that disconnects, and stay open for the others", async () => {
    const { a, b } = await startPair<Resolvers>(file, "graphql")
    const [leaving, staying] = [await watch(b, "7"), await watch(b, "7")]
    await leaving.stop()
    await expectClosed(b.subscriptions[0])
    await a.reportProgress("7", 10)
    await eventually(staying.progress).toEqual([10])
  })

  it("send the value from the database in place of a lost message, and then carry on", async () => {
    const { a, b } = await startPair<Resolvers>(file, "graphql")
    const client = await watch(b, "7")
    a.loseNextMessage()
    await a.reportProgress("7", 10)
    await eventually(client.progress).toEqual([stored])
    await a.reportProgress("7", 60)
    await eventually(client.progress).toEqual([stored, 60])
  })
})

describe("withFilter of graphql-subscriptions", () => {
  type WithFilter = (
    subscribe: () => unknown,
    filter: (event: { readonly message: number }) => boolean
  ) => () => Promise<AsyncIterableIterator<unknown>>

  it("filters a subscription, and closes it when its client stops", async () => {
    const { subscriptions, topics } = await startNode<object>("resolvers.mjs", "graphql", [])
    const { withFilter } = await load<{ withFilter: WithFilter }>(folder, "filter.mjs")
    const even = await withFilter(
      () => topics.subscribe("numbers"),
      ({ message }) => message % 2 === 0
    )()
    for (const number of [1, 2]) topics.publish("numbers", number)
    expect(await even.next()).toMatchObject({ value: { message: 2 } })
    await even.return?.()
    await expectClosed(subscriptions[0])
  })
})

interface Message {
  readonly topic?: string
  readonly payload: unknown
}

type Listener = (message: Message, done: () => void) => void

interface Emitter {
  on(topic: string, listener: Listener): void
  removeListener(topic: string, listener: Listener, done: () => void): void
  emit(message: Message, done: (error?: Error) => void): void
  close(done: () => void): void
}

describe("the adapter for mqemitter", () => {
  const start = () => startPair<{ emitter: Emitter }>("emitter.mjs", "mqemitter")

  const listen = (emitter: Emitter, topic: string) => {
    const payloads: Array<unknown> = []
    const listener: Listener = ({ payload }, done) => {
      payloads.push(payload)
      done()
    }
    emitter.on(topic, listener)
    return { payloads, stop: () => new Promise<void>((resolve) => emitter.removeListener(topic, listener, resolve)) }
  }

  const emit = (emitter: Emitter, message: Message) =>
    new Promise<void>((resolve, reject) => emitter.emit(message, (error) => (error ? reject(error) : resolve())))

  it("delivers a message once to the matching listeners on both nodes", async () => {
    const { a, b } = await start()
    const listeners = [listen(a.emitter, "job/7"), listen(b.emitter, "job/+")]
    await emit(a.emitter, { topic: "job/7", payload: 1 })
    await emit(a.emitter, { topic: "user/7", payload: 2 })
    await emit(a.emitter, { topic: "job/7", payload: 3 })
    for (const { payloads } of listeners) await eventually(() => payloads).toEqual([1, 3])
  })

  it("delivers a Buffer as a Buffer", async () => {
    const { a, b } = await start()
    const { payloads } = listen(b.emitter, "job/7")
    await emit(a.emitter, { topic: "job/7", payload: Buffer.from("tea") })
    await eventually(() => payloads).toStrictEqual([Buffer.from("tea")])
  })

  it("emits gc/gap in place of a message that it cannot read", async () => {
    const { a, b } = await start()
    const { payloads } = listen(b.emitter, "gc/gap")
    a.topics.publish("all", Uint8Array.of(0xff, 0x7f))
    await eventually(() => payloads).toEqual([{ from: a.cluster.self.name }])
  })

  // The other libraries ship no suite for their adapters. That of BentoCache is for cache drivers, not for buses.
  it("passes the suite that mqemitter ships for its adapters", async () => {
    cpSync(join(examples, "topics-emitter.mjs"), join(folder, "topics-emitter.mjs"))
    const suite = join(root, "apps/examples/interop/support/mqemitterSuite.mjs")
    const running = promisify(execFile)(process.execPath, ["--test-reporter=tap", suite, folder])
    onTestFinished(() => void running.child.kill("SIGKILL"))
    const { stdout } = await running.catch((error: { readonly stdout: string }) => assert.fail(error.stdout))
    expect(stdout).toMatch(/^# pass 24\n# fail 0$/m)
  })

  it("stops calling a removed listener, and closes its subscription with the emitter", async () => {
    const { a, b } = await start()
    const [leaving, staying] = [listen(b.emitter, "job/7"), listen(b.emitter, "job/7")]
    await leaving.stop()
    await emit(a.emitter, { topic: "job/7", payload: 1 })
    await eventually(() => staying.payloads).toEqual([1])
    expect(leaving.payloads).toEqual([])
    await new Promise<void>((resolve) => b.emitter.close(resolve))
    await expectClosed(b.subscriptions[0])
    await expect(emit(b.emitter, { topic: "job/7", payload: 2 })).rejects.toThrow("mqemitter is closed")
  })

  it("emits gc/gap in place of a lost message", async () => {
    const { a, b } = await start()
    const [jobs, gaps] = [listen(b.emitter, "job/7"), listen(b.emitter, "gc/gap")]
    a.loseNextMessage()
    await emit(a.emitter, { topic: "job/7", payload: 1 })
    await eventually(() => gaps.payloads).toEqual([{ from: a.cluster.self.name }])
    await emit(a.emitter, { topic: "job/7", payload: 2 })
    await eventually(() => jobs.payloads).toEqual([2])
  })

  it("passes an error to the callback if it cannot send a message", async () => {
    const { emitter } = await startNode<{ emitter: Emitter }>("emitter.mjs", "mqemitter", [])
    await expect(emit(emitter, { topic: "job/7", payload: () => {} })).rejects.toThrow("could not be cloned")
    await expect(emit(emitter, { payload: 1 })).rejects.toThrow("no topic")
  })
})

interface Cache {
  get(options: { key: string }): Promise<unknown>
  getOrSet(options: { key: string; factory: () => unknown; skipBusNotify: true }): Promise<unknown>
  set(options: { key: string; value: unknown }): Promise<unknown>
  delete(options: { key: string }): Promise<unknown>
  namespace(name: string): Cache
  disconnectAll(): Promise<void>
}

describe("the adapter for BentoCache", () => {
  const start = () => startPair<{ bento: Cache }>("bento.mjs", "bentocache")

  /** Caches keys without telling the other node. */
  const fill = async (cache: Cache, ...keys: ReadonlyArray<string>) => {
    for (const key of keys) await cache.getOrSet({ key, factory: () => "old", skipBusNotify: true })
    expect(await read(cache, ...keys)).toEqual(keys.map(() => "old"))
  }

  const read = (cache: Cache, ...keys: ReadonlyArray<string>) => Promise.all(keys.map((key) => cache.get({ key })))

  it("invalidates the keys that the other node sets or deletes, but not the writer's new value", async () => {
    const { a, b } = await start()
    await fill(b.bento, "tea", "milk", "sugar")
    const seen: Array<unknown> = []
    a.subscriptions[0]?.on("message", (event) => seen.push(event))
    await a.bento.set({ key: "tea", value: "new" })
    await a.bento.delete({ key: "milk" })
    await eventually(() => read(b.bento, "tea", "milk", "sugar")).toEqual([undefined, undefined, "old"])
    await eventually(() => seen.length).toBe(2)
    expect(await read(a.bento, "tea")).toEqual(["new"])
  })

  it("closes its subscription when the cache disconnects", async () => {
    const { bento, subscriptions } = await startNode<{ bento: Cache }>("bento.mjs", "bentocache", [])
    await bento.disconnectAll()
    await expectClosed(subscriptions[0])
  })

  it("clears the whole store, with its namespaces, when an invalidation is lost", async () => {
    const { a, b } = await start()
    await fill(b.bento, "tea", "milk")
    await fill(b.bento.namespace("users"), "ada")
    a.loseNextMessage()
    await a.bento.delete({ key: "tea" })
    await eventually(() => read(b.bento, "tea", "milk")).toEqual([undefined, undefined])
    expect(await read(b.bento.namespace("users"), "ada")).toEqual([undefined])
  })
})
