import { assert, describe, it } from "@effect/vitest"
import { node } from "@gc/harness/Child"
import { freePorts } from "@gc/harness/ports"
import { folder, start } from "@gc/harness/start"
import { until } from "@gc/harness/until"
import * as Effect from "effect/Effect"
import type * as Scope from "effect/Scope"
import { appendFileSync, existsSync, readFileSync } from "node:fs"
import { join } from "node:path"

const program = new URL("shopProcess.ts", import.meta.url)

/** Starts three processes with one database. They write what they do to a journal. */
export const makeThree = Effect.fnUntraced(function* (database: string | undefined, work?: string) {
  const shop = yield* folder
  const names = ["a", "b", "c"]
  const ports = yield* Effect.promise(() => freePorts(3))
  const launch = (name: string, index: number) =>
    start(node(program, name, `${ports[index]}`, shop, ...ports.map(String)), {
      name,
      env: { DATABASE_URL: database, WORK: work }
    })
  const processes = yield* Effect.forEach(names, launch)
  const journal = () => (existsSync(join(shop, "journal")) ? readFileSync(join(shop, "journal"), "utf8") : "")
  /** The processes that wrote this line, in order. */
  const writersOf = (what: string) =>
    journal()
      .split("\n")
      .filter((line) => line.endsWith(` ${what}`))
      .map((line) => line.charAt(0))
  const written = (what: string, times = 1) =>
    Effect.gen(function* () {
      while (writersOf(what).length < times) {
        for (const { child } of processes) if (child.outcome?.code) throw child.problem("failed")
        yield* Effect.sleep("10 millis")
      }
      return writersOf(what)
    })
  const kill = (name: string) => Effect.promise(() => processes[names.indexOf(name)]!.child.kill())
  const terminate = (name: string) => processes[names.indexOf(name)]!.child.signal("SIGTERM")
  /** Stops a process as a deploy does, and waits until its successor is ready. */
  const replace = Effect.fnUntraced(function* (name: string) {
    const [index, ready] = [names.indexOf(name), writersOf("is ready").length]
    terminate(name)
    yield* until(`${name} has stopped`, () => processes[index]!.child.outcome !== undefined)
    processes[index] = yield* launch(name, index)
    yield* written("is ready", ready + 1)
  })
  /** Writes a line for which the processes are waiting. */
  const tell = (what: string) => appendFileSync(join(shop, "journal"), `- ${what}\n`)
  return { kill, names, replace, tell, terminate, written, writersOf }
})

/** Tests that work continues after its process is killed. `url` is `undefined` for a SQLite file. */
export const crashes = (database: string, url: Effect.Effect<string | undefined, never, Scope.Scope>): void => {
  describe(`after its process is killed, with ${database},`, () => {
    const three = Effect.flatMap(url, (each) => makeThree(each))

    it.live("a sleeping workflow continues on another node, and repeats no activity", () =>
      Effect.gen(function* () {
        const { kill, written, writersOf } = yield* three
        const packer = (yield* written("packs apples")).at(-1) ?? ""
        yield* kill(packer)
        const [shipper] = yield* written("shipped apples")
        assert.notStrictEqual(shipper, packer)
        yield* written("received: apples is on its way", 2)
        assert.lengthOf(writersOf("paid apples"), 1)
        assert.lengthOf(writersOf("shipped apples"), 1)
      })
    )

    it.live("a persisted message is handled on another node, and both callers get the answer", () =>
      Effect.gen(function* () {
        const { kill, written } = yield* three
        const booker = (yield* written("books 7")).at(-1) ?? ""
        yield* kill(booker)
        const [other] = yield* written("booked 7")
        assert.notStrictEqual(other, booker)
        yield* written("received: 7", 2)
      })
    )

    it.live("a singleton starts on another node", () =>
      Effect.gen(function* () {
        const { kill, written, writersOf } = yield* three
        yield* written("is ready", 3)
        const last = () => writersOf("opens").at(-1) ?? ""
        yield* written("opens")
        const first = last()
        yield* kill(first)
        yield* until("another node runs the singleton", () => last() !== first, { timeout: "100 seconds" })
      })
    )
  })
}
