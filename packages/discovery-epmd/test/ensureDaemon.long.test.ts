import { assert, describe, it } from "@effect/vitest"
import * as Epmd from "@gc/discovery-epmd"
import * as Client from "@gc/discovery-epmd/unstable/Client"
import * as Effect from "effect/Effect"
import * as Exit from "effect/Exit"
import * as Scope from "effect/Scope"
import { type AddressInfo, createServer, type Server } from "node:net"
import { codeOf } from "./context.ts"
import { fakeEpmd } from "./fakeEpmd.ts"
import { freePort, namesAt } from "./processes.ts"

describe("ensureDaemon", () => {
  it.live("starts a single epmd for concurrent callers, which runs until the caller that serves it stops", () =>
    Effect.gen(function* () {
      const port = yield* freePort
      const scopes = yield* Effect.replicateEffect(Scope.make(), 3)
      yield* Effect.forEach(scopes, (scope) => Scope.provide(Epmd.ensureDaemon({ port }), scope), {
        concurrency: "unbounded"
      })
      yield* Client.register({ name: "a", port: 1 }, "127.0.0.1", { port })
      for (const scope of scopes) {
        assert.strictEqual(yield* namesAt(port), "a")
        yield* Scope.close(scope, Exit.void)
        if ((yield* namesAt(port)) === "none") return
      }
      assert.fail("epmd still runs")
    })
  )

  it.live("does nothing if anything listens on the port", () =>
    Effect.gen(function* () {
      const epmd = yield* fakeEpmd
      epmd.isFailing = true
      yield* Epmd.ensureDaemon({ port: epmd.port })
      assert.strictEqual(epmd.requests.Names, 1)
    })
  )

  it.live("does nothing with `daemon: false`", () =>
    Effect.gen(function* () {
      const port = yield* freePort
      yield* Epmd.ensureDaemon({ port, daemon: false })
      assert.strictEqual(yield* namesAt(port), "none")
    })
  )

  it.live("fails if it cannot listen and no epmd runs, and if an option is wrong", () =>
    Effect.gen(function* () {
      const port = yield* listenOn("127.0.0.2")
      const error = yield* Effect.flip(Epmd.ensureDaemon({ port, daemon: { host: "127.0.0.2" } }))
      assert.strictEqual(error._tag === "EpmdError" && codeOf(error), "BindFailed EADDRINUSE")
      assert.strictEqual(yield* namesAt(port), "none")
      const wrong = yield* Effect.flip(Epmd.ensureDaemon({ port: 0 }))
      assert.strictEqual(wrong._tag, "DiscoveryError")
    })
  )
})

/** Listens on a free port of one address, and returns the port. */
const listenOn = (host: string) =>
  Effect.acquireRelease(
    Effect.callback<Server>((resume) => {
      const server = createServer().listen({ host, port: 0 }, () => resume(Effect.succeed(server)))
    }),
    (server) => Effect.sync(() => server.close())
  ).pipe(Effect.map((server) => (server.address() as AddressInfo).port))
