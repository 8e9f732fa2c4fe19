import { assert, describe, it } from "@effect/vitest"
import { runningTime } from "@gc/harness/pause"
import { until } from "@gc/harness/until"
import * as Effect from "effect/Effect"
import { freePort, namesAt, startNode } from "./processes.ts"

const letters = "a b c d e f g h i j".split(" ")

const serves = (output: string): number => output.split("this process is now acting as the epmd server").length - 1

describe("ten processes without an epmd", () => {
  it.live("use one of themselves as epmd, and another takes over within 5 s when it exits", () =>
    Effect.gen(function* () {
      const port = yield* freePort
      const nodes = yield* Effect.forEach(letters, (name, index) => startNode(name, port, 5_001 + index), {
        concurrency: 5
      })
      for (const node of nodes) node.type("go")
      yield* until("all are registered", () => Effect.map(namesAt(port), (names) => names === letters.join(" ")))
      yield* until("each node finds all others", () =>
        nodes.every(({ lines }) => lines.at(-1)?.split(", ").length === letters.length - 1)
      )
      let remaining = nodes
      for (const signal of ["SIGKILL", "SIGTERM", "SIGKILL"] as const) {
        const servers = remaining.filter(({ stdout }) => serves(stdout) > 0)
        assert.lengthOf(servers, 1, "one process serves")
        const [server] = servers
        yield* Effect.promise(() => server!.stop(signal, 30_000))
        const stoppedAt = runningTime()
        remaining = remaining.filter((node) => node !== server)
        const expected = remaining.map(({ name }) => name).join(" ")
        yield* until("the others are registered again", () => Effect.map(namesAt(port), (names) => names === expected))
        const millis = Math.round(runningTime() - stoppedAt)
        yield* Effect.logInfo(`registered again after ${millis} ms`)
        assert.isBelow(millis, 5_000)
      }
      for (const { lines, name } of remaining) {
        // While nodes registered with the new daemon, none of them was missing.
        const sets = lines.filter((line) => line.startsWith("lookup ") && !line.startsWith("lookup failed"))
        const full = sets.findIndex((line) => line.split(", ").length === letters.length - 1)
        for (const line of sets.slice(full)) {
          const missing = remaining.filter((node) => node.name !== name && !line.includes(`${node.name}@`))
          assert.deepStrictEqual(
            missing.map((node) => node.name),
            [],
            `${name}: ${line}`
          )
        }
      }
    })
  )
})

describe("a suspended process that serves as epmd", () => {
  it.live("makes lookups fail until it resumes, and they never miss a node", () =>
    Effect.gen(function* () {
      const port = yield* freePort
      const a = yield* startNode("a", port, 5_001, "300 millis")
      a.type("go")
      yield* until("a is registered", () => Effect.map(namesAt(port), (names) => names === "a"))
      const b = yield* startNode("b", port, 5_002, "300 millis")
      b.type("go")
      const found = "lookup a@127.0.0.1 at tcp://127.0.0.1:5001"
      const last = () => b.lines.at(-1) ?? ""
      yield* until("b finds a", () => last() === found)
      const before = b.lines.length
      a.signal("SIGSTOP")
      yield* until("lookups fail", () => last().startsWith("lookup failed"))
      a.signal("SIGCONT")
      yield* until("b finds a again", () => last() === found)
      for (const line of b.lines.slice(before)) {
        assert.isTrue(line === found || line.startsWith("lookup failed"), line)
      }
    })
  )
})
