/** The two releases share the count of deaths, so work that crashes its process is also held back during an upgrade or a rollback. */
import { assert, describe, it } from "@effect/vitest"
import { folder, type Started } from "@gc/harness/start"
import * as Effect from "effect/Effect"
import { writeFileSync } from "node:fs"
import { join } from "node:path"
import { type Build, builds, startProgram } from "./support/programs.ts"

const [old, current] = builds

describe.each(["job", "singleton"])("a %s that crashes a cluster of both releases", (kind) => {
  it.live.each([
    [old, current, old],
    [current, old, current]
  ])("is held back after two deaths among %s, %s and %s, and by the server that takes it over", (first) =>
    Effect.gen(function* () {
      const shared = yield* folder
      /** The servers that are up, with their addresses. */
      const servers = new Map<Started, string>()
      const ofLastRelease = new Set<Started>()
      const startServer = Effect.fnUntraced(function* (build: Build) {
        const server = yield* startProgram(build, "support/crashing.ts", kind, shared, ...servers.values())
        servers.set(server, (yield* server.matched(/^ready (\S+)$/m))[1]!)
        if (build === old) ofLastRelease.add(server)
        void server.child.ended.then(() => servers.delete(server))
        return server
      })
      const anySays = (text: string) =>
        Effect.suspend(() => Effect.raceAll([...servers.keys()].map((server) => Effect.as(server.said(text), server))))
      const heldBack = "because 2 processes in a row went down while running it"

      for (const build of first) yield* startServer(build)
      yield* anySays("working")
      writeFileSync(join(shared, "bug"), "")
      const survivor = yield* anySays(heldBack)

      // A server of the other release joins, and gets the work when the survivor has gone.
      for (const server of servers.keys()) if (server !== survivor) yield* server.ended
      const successor = yield* startServer(ofLastRelease.has(survivor) ? current : old)
      yield* Effect.promise(() => survivor.child.kill())
      yield* successor.said(heldBack)
      assert.notInclude(successor.child.lines, "working")
    })
  )
})
