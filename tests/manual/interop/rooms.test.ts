/** Plays on the servers of "Rooms and sessions" behind nginx, while they are replaced, stopped, killed and frozen. */
import { assert, layer } from "@effect/vitest"
import { node } from "@gc/harness/Child"
import { codeOf } from "@gc/harness/markdown"
import { postgres, type Server } from "@gc/harness/postgres"
import { sized } from "@gc/harness/size"
import { start, type Started } from "@gc/harness/start"
import { until } from "@gc/harness/until"
import { Console, Context, Effect, Layer } from "effect"
import { saveProject } from "../test/support/project.ts"
import { filesOf, manualConfiguration, startSite } from "./support/behindNginx.ts"

const page = "docs/guides/rooms.md"
const files = filesOf(page)
const Postgres = Context.Service<Server>("test/Postgres")
const roomCount = sized(6, 20)

/** A player who moves a few times a second, and resumes as the page's does. */
class Player {
  readonly room: string
  readonly events: Array<{ number: number; move: string }> = []
  readonly played = new Map<string, number>()
  isPlaying = true
  #socket!: WebSocket
  #isWaiting = false
  #moves = 0
  #timer: NodeJS.Timeout | undefined

  constructor(port: number, name: string, room: string) {
    this.room = room
    this.#connect(port)
    this.#timer = setInterval(() => {
      if (!this.isPlaying || this.#isWaiting || this.#socket.readyState !== WebSocket.OPEN) return
      this.#isWaiting = true
      this.#socket.send(`${name}-${++this.#moves}`)
    }, 200)
  }

  #connect(port: number): void {
    if (this.#timer === undefined && this.#socket !== undefined) return
    this.#isWaiting = false
    this.#socket = new WebSocket(`ws://127.0.0.1:${port}/rooms/${this.room}/${this.events.at(-1)?.number ?? 0}`)
    this.#socket.addEventListener("close", () => setTimeout(() => this.#connect(port), 200))
    this.#socket.addEventListener("message", ({ data }) => {
      const message = JSON.parse(data)
      if ("number" in message) return void this.events.push(message)
      if ("played" in message) this.played.set(message.played, message.as)
      this.#isWaiting = false
    })
  }

  reconnect(): void {
    this.#socket.close()
  }

  end(): void {
    clearInterval(this.#timer)
    this.#timer = undefined
    this.#socket.close()
  }
}

layer(Layer.effect(Postgres, postgres()), { excludeTestServices: true, timeout: "2 minutes" })(
  "the rooms of the guide",
  (it) => {
    it.effect.each(["server.ts", "server.mjs"])(
      "lose no answered move, and no player misses an event: %s",
      (main) =>
        Effect.gen(function* () {
          const database = yield* (yield* Postgres).newDatabase
          yield* database.query(codeOf(page, "sql").join(""))
          const app = { name: main, main, files, env: { DATABASE_URL: database.url } }
          const { port, ports, startServer } = yield* startSite(app, manualConfiguration)
          let servers = yield* Effect.forEach(ports, startServer, { concurrency: 3 })
          const players = Array.from(
            { length: 3 * roomCount },
            (_, n) => new Player(port, `p${n}`, `room-${Math.floor(n / 3)}`)
          )
          yield* Effect.addFinalizer(() => Effect.sync(() => players.forEach((player) => player.end())))

          const details = () => servers.map(({ child }) => (child.stdout + child.stderr).slice(-2_000)).join("\n")
          const waitFor = (what: string, condition: () => boolean) =>
            until(what, condition, { timeout: "90 seconds", details })
          const movesOf = (some: ReadonlyArray<Player>) => some.map(({ played }) => played.size)
          const allMove = (after: string) => {
            const before = movesOf(players)
            return waitFor(`every player has moved after ${after}`, () =>
              movesOf(players).every((count, n) => count > before[n]! + 1)
            )
          }
          const stop = Effect.fnUntraced(function* ({ child }: Started) {
            child.signal("SIGTERM")
            const { code, signal } = yield* Effect.promise(() => child.endWithin(60_000))
            assert.isTrue(code === 0 || signal === "SIGTERM", child.stderr)
            assert.notMatch(child.stdout + child.stderr, /duplicate key|also running|stopped waiting/)
          })

          yield* allMove("the start")
          for (const index of sized([0, 1], [0, 1, 2])) {
            yield* stop(servers[index]!)
            servers[index] = yield* startServer(ports[index]!)
            yield* allMove("a server was replaced")
          }
          yield* Effect.forEach(servers, stop, { concurrency: 3 })
          // The only server that is running gets all rooms, so that the kill and the freeze both hit every room.
          servers = [yield* startServer(ports[0]!)]
          yield* allMove("all servers had stopped")
          servers[1] = yield* startServer(ports[1]!)
          servers[0]!.child.signal("SIGKILL")
          yield* allMove("a kill")
          for (const index of [0, 2]) servers[index] = yield* startServer(ports[index]!)
          for (const player of players) player.reconnect()
          yield* allMove("the players have spread")

          const frozen = servers[1]!.child
          frozen.signal("SIGSTOP")
          const others = () => [servers[0]!, servers[2]!].map(({ child }) => child.stdout + child.stderr)
          const seenBefore = others().map(({ length }) => length)
          yield* waitFor("the frozen server is down", () =>
            others().every((log, n) => /\bdown\b/.test(log.slice(seenBefore[n])))
          )
          const total = () => movesOf(players).reduce((sum, count) => sum + count)
          const whileFrozen = total()
          yield* waitFor("the others play on", () => total() > whileFrozen + 20)
          frozen.signal("SIGCONT")
          yield* allMove("a freeze")
          // An older copy either hears of the newer one, or first fails to save and closes itself.
          const hasEnded = () => /also running|the key ended on/.test(frozen.stdout + frozen.stderr)
          yield* waitFor("the older copies have ended", hasEnded)
          yield* allMove("the frozen server was back")

          for (const player of players) player.isPlaying = false
          const savedIn = Effect.map(database.query("SELECT room, number, move FROM moves ORDER BY number"), (rows) =>
            Map.groupBy(rows as ReadonlyArray<{ room: string; number: number; move: string }>, ({ room }) => room)
          )
          const hasAll = Effect.map(savedIn, (saved) =>
            players.every(({ events, room }) => events.length >= saved.get(room)!.length)
          )
          yield* until("the players have all events", () => hasAll, { timeout: "30 seconds", details })
          const saved = yield* savedIn
          for (const { events, played, room } of players) {
            const rows = saved.get(room)!.map(({ move, number }) => ({ number, move }))
            assert.deepStrictEqual(events, rows.slice(0, events.length))
            for (const [move, number] of played) assert.deepStrictEqual(rows[number - 1], { number, move })
          }

          const { child } = yield* start(node("player.mjs", String(port), "chess"), { cwd: yield* saveProject(files) })
          const hasPlayed = () => child.stdout.includes('{"number":1,"move":"e4"}') || (child.type("e4"), false)
          yield* until("the page's player has moved", hasPlayed, {
            interval: "500 millis",
            details: () => child.stdout + child.stderr
          })
          yield* Console.log(`${main}: ${total()} moves were answered`)
        }),
      { concurrent: true, timeout: 600_000 }
    )
  }
)
