import { assert, describe, it } from "@effect/vitest"
import type { Started } from "@gc/harness/start"
import { until } from "@gc/harness/until"
import * as Effect from "effect/Effect"
import { get } from "node:http"
import { extensions, found, kill, makeCluster } from "./support/recipes.ts"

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

  it.live("drop a changed key in either API, and drop all keys when a process is killed or leaves", () =>
    Effect.gen(function* () {
      const { start } = yield* makeCluster
      const file = `cache.${extension}`
      const [a, b, c] = yield* Effect.all([start(file), start(`cache.${other}`), start(file)])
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
        Effect.map(post(`${b.rooms}/red/hello`), () => /^data: \{"id":"[\w-]+","text":"hello"\}\n\n/m.test(gone.text))
      )
      gone.stop()
      assert.strictEqual(yield* post(`${b.rooms}/red/last`), 204)
      const last = '"text":"last"}\n\n'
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
