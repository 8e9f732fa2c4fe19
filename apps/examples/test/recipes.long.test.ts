import { assert, describe, it } from "@effect/vitest"
import { freePorts } from "@gc/harness/ports"
import type { Started } from "@gc/harness/start"
import { until } from "@gc/harness/until"
import * as Effect from "effect/Effect"
import * as Schedule from "effect/Schedule"
import { get } from "node:http"
import { buildWithNitro } from "./support/nitro.ts"
import { extensions, found, kill, makeCluster } from "./support/recipes.ts"
import { assertDisconnectsSlowReader } from "./support/slowReader.ts"

/** Waits until the last list of a process has exactly these users. */
const lists = (node: Started, ...users: ReadonlyArray<string>) =>
  node.until(`it listed ${users.join()}`, () => {
    const last = found(node, /((?:\w+ on node-[^\s,]+(?:, )?)+)/g).at(-1) ?? ""
    return (
      Array.from(last.matchAll(/(\w+) on /g), ([, user = ""]) => user)
        .toSorted()
        .join() === users.join()
    )
  })

/** Types a line until the listener prints it, because a line is lost if it is published before the listener has subscribed. */
const repeatsUntilHeard = (speaker: Started, listener: Started, line: string) =>
  until(`${line} is heard`, () => {
    speaker.child.type(line)
    return listener.child.stdout.includes(`: ${line}`)
  })

/** Types a command of the cache, and returns the answer. */
const ask = (node: Started, line: string) =>
  Effect.suspend(() => {
    const from = node.child.stdout.length
    node.child.type(line)
    return node.until(`it answered ${line}`, () => found(node, /(\w+ from query \d+)\s/g, from)[0])
  })

const readsAnew = (node: Started, key: string, cached: string) =>
  until(`${key} is read anew`, () => Effect.map(ask(node, `read ${key}`), (value) => value !== cached))

/** Changes tea, and waits until the reader has forgotten it. Returns whether it has kept milk. */
const forgetsOnlyTea = Effect.fnUntraced(function* (writer: Started, reader: Started) {
  const milk = yield* ask(reader, "read milk")
  const tea = yield* ask(reader, "read tea")
  const changed = Effect.andThen(ask(writer, "change tea"), ask(reader, "read tea"))
  yield* until("tea is read anew", () => Effect.map(changed, (value) => value !== tea))
  return (yield* ask(reader, "read milk")) === milk
})

/** A WebSocket client, once its server listens. */
const connect = (port: number, path = "/") =>
  Effect.acquireRelease(
    Effect.callback<{ socket: WebSocket; received: Array<unknown> }, string>((resume) => {
      const socket = new WebSocket(`ws://127.0.0.1:${port}${path}`)
      const received: Array<unknown> = []
      socket.addEventListener("message", ({ data }) => received.push(data))
      socket.addEventListener("open", () => resume(Effect.succeed({ socket, received })))
      socket.addEventListener("error", () => resume(Effect.fail(`no WebSocket server at port ${port}`)))
    }),
    ({ socket }) => Effect.sync(() => socket.close())
  ).pipe(Effect.retry({ schedule: Schedule.spaced("100 millis"), times: 600 }))

/** Checks that the server disconnects a client whose message is too large, and one that has stopped reading. `remote` is on another server. */
const assertLimitsClients = Effect.fnUntraced(function* (url: string, remote: WebSocket) {
  const { pathname, port } = new URL(url)
  const client = connect(Number(port), pathname)
  const [large, sender, reader] = yield* Effect.all([client, client, client])
  let code = 0
  large.socket.addEventListener("close", (event) => (code = event.code))
  large.socket.send("x".repeat(1_000_001))
  yield* until("the message is rejected or relayed", () => code !== 0 || reader.received.length > 0)
  assert.strictEqual(code, 1009)
  yield* assertDisconnectsSlowReader(url, [reader.socket, remote], (text) => sender.socket.send(text))
})

describe.each(extensions)("three processes that run a recipe's .%s file", (extension) => {
  const other = extension === "ts" ? "mjs" : "ts"

  it.live("list everyone's online users, drop those of a killed process, and share the list with the other API", () =>
    Effect.gen(function* () {
      const { start } = yield* makeCluster
      const file = `online.${extension}`
      const nodes = yield* Effect.all([start(file, ["ada"]), start(file, ["bob"]), start(file, ["eve"])])
      for (const node of nodes) yield* lists(node, "ada", "bob", "eve")
      const [ada, bob, eve] = nodes
      yield* kill(ada)
      for (const node of [bob, eve]) yield* lists(node, "bob", "eve")
      const late = yield* start(`online.${other}`, ["ian"])
      for (const node of [bob, eve, late]) yield* lists(node, "bob", "eve", "ian")
    })
  )

  it.live(
    "send a message only to a room's subscribers, in either API, and report a gap when a publisher is killed",
    () =>
      Effect.gen(function* () {
        const { start } = yield* makeCluster
        const file = `rooms.${extension}`
        const [red, killed, blue] = yield* Effect.all([
          start(file, ["red"]),
          start(`rooms.${other}`, ["red"]),
          start(file, ["blue"])
        ])
        // A process hears itself once it has started, which can take long on a busy machine.
        for (const node of [red, killed, blue]) node.child.type("ready")
        for (const node of [red, killed, blue]) yield* node.said(": ready")
        yield* repeatsUntilHeard(killed, red, "hello")
        yield* repeatsUntilHeard(red, killed, "welcome")
        yield* red.said(": welcome")
        const [name] = found(red, /(node-\S+): hello/g)
        const from = red.child.stdout.length
        yield* kill(killed)
        yield* red.until("it reported a gap", () =>
          found(red, /missed messages from (\S+)/g, from).includes(name ?? "")
        )
        assert.notMatch(blue.child.stdout, /hello|welcome/)
      })
  )

  it.live("drop a changed key from their caches, and drop all keys when a process is killed or leaves", () =>
    Effect.gen(function* () {
      const { start } = yield* makeCluster
      const file = `cache.${extension}`
      const [a, b, c] = yield* Effect.all([start(file), start(file), start(file)])
      for (const node of [a, b, c]) yield* ask(node, "read tea")
      // A writer that publishes before it has seen the reader causes a gap, which clears the whole cache.
      for (const reader of [b, c]) yield* until("only tea is forgotten", () => forgetsOnlyTea(a, reader))
      const [ofB, ofC] = yield* Effect.all([ask(b, "read milk"), ask(c, "read milk")])
      yield* kill(a)
      yield* readsAnew(b, "milk", ofB)
      yield* readsAnew(c, "milk", ofC)
      yield* until("only tea is forgotten", () => forgetsOnlyTea(b, c))
      const milk = yield* ask(c, "read milk")
      b.child.signal("SIGTERM")
      yield* readsAnew(c, "milk", milk)
    })
  )

  it.live("relay what a client of crossws publishes once, also after one is killed, and limit their clients", () =>
    Effect.gen(function* () {
      const { start } = yield* makeCluster
      const ports = yield* Effect.promise(() => freePorts(3, "::"))
      const [killed] = yield* Effect.forEach(ports, (port) =>
        start(`../crossws/ws.${extension}`, [], { PORT: String(port) })
      )
      const [a, b, c] = yield* Effect.forEach(ports, (port) => connect(port))
      assert(killed !== undefined && a !== undefined && b !== undefined && c !== undefined)
      yield* until("the servers are linked", () => {
        a.socket.send("from a")
        b.socket.send("from b")
        return b.received.includes("from a") && c.received.includes("from a") && c.received.includes("from b")
      })
      yield* kill(killed)
      b.socket.send("one")
      b.socket.send("two")
      yield* until("the messages arrive", () => c.received.includes("two"))
      c.socket.send("three")
      yield* until("the answer arrives", () => b.received.includes("three"))
      const counted = [b, c].map(({ received }) => received.filter((text) => !String(text).startsWith("from")))
      assert.deepStrictEqual(counted, [["three"], ["one", "two"]])
      yield* assertLimitsClients(b.socket.url, c.socket)
    })
  )
})

describe("two servers of the recipe for server-sent events", () => {
  /** Follows a room until the scope closes or `stop` is called. `text` is what has arrived so far. */
  const follow = Effect.fnUntraced(function* (url: string) {
    const request = yield* Effect.acquireRelease(
      Effect.sync(() => get(url)),
      (each) => Effect.sync(() => each.destroy())
    )
    const client = { text: "", stop: () => request.destroy() }
    request.on("error", (error) => (client.text += String(error)))
    request.on("response", (response) => response.on("data", (chunk: Buffer) => (client.text += chunk.toString())))
    yield* until("the stream begins", () => client.text !== "")
    return client
  })

  const post = (url: string) => Effect.promise(async () => (await fetch(url, { method: "POST" })).status)

  it.live("stream a room to its clients, and tell them to reload at first and when a server is killed", () =>
    Effect.gen(function* () {
      const reload = "event: reload\ndata: {}\n\n"
      const { start } = yield* makeCluster
      const startServer = Effect.gen(function* () {
        const server = yield* start("events.mjs", [], { PORT: "0" })
        const [, port] = yield* server.matched(/localhost:(\d+)\s/)
        return { server, rooms: `http://127.0.0.1:${port}/rooms` }
      })
      const [a, b] = yield* Effect.all([startServer, startServer], { concurrency: 2 })
      const [red, gone, blue] = yield* Effect.all([
        follow(`${a.rooms}/red`),
        follow(`${a.rooms}/red`),
        follow(`${a.rooms}/blue`)
      ])
      assert.isTrue(red.text.startsWith(reload), red.text)
      yield* until("the servers are linked", () =>
        Effect.map(post(`${b.rooms}/red/hello`), () => gone.text.includes('data: {"text":"hello"}\n\n'))
      )
      gone.stop()
      assert.strictEqual(yield* post(`${b.rooms}/red/last`), 204)
      const last = 'data: {"text":"last"}\n\n'
      yield* until("the last message arrives", () => red.text.includes(last))
      yield* kill(b.server)
      yield* until("the client is told to reload", () => red.text.includes(last + reload))
      assert.notInclude(blue.text, "text")
      a.server.child.signal("SIGTERM")
      yield* until("the server exits although it has clients", () => a.server.child.outcome !== undefined)
      assert.notInclude(a.server.child.stderr, "Error")
    })
  )
})

describe("two servers that Nitro has built from its recipe", () => {
  it.live("relay a message once to every client but its sender, and limit what a client can make them store", () =>
    Effect.gen(function* () {
      const program = yield* buildWithNitro
      const { start } = yield* makeCluster
      const startServer = Effect.gen(function* () {
        const server = yield* start(program.href, [], { HOST: "127.0.0.1", PORT: "0" })
        const [, port] = yield* server.matched(/127\.0\.0\.1:(\d+)\//)
        return connect(Number(port), "/nitro")
      })
      const [first, second] = yield* Effect.all([startServer, startServer], { concurrency: 2 })
      const [a, b, c] = yield* Effect.all([first, first, second])
      yield* until("the servers are linked", () => {
        a.socket.send("from a")
        c.socket.send("from c")
        return c.received.includes("from a") && a.received.includes("from c") && b.received.includes("from c")
      })
      a.socket.send("one")
      a.socket.send("two")
      yield* until("the messages arrive", () => c.received.includes("two"))
      c.socket.send("three")
      yield* until("the answer arrives", () => [a, b].every(({ received }) => received.includes("three")))
      const counted = [a, b, c].map(({ received }) => received.filter((text) => !String(text).startsWith("from")))
      assert.deepStrictEqual(counted, [["three"], ["one", "two", "three"], ["one", "two"]])
      yield* assertLimitsClients(a.socket.url, c.socket)
    })
  )
})
