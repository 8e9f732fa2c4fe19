// A node of the release in the first argument. It prints its members, and each message on the channel of the presence "online".
// A node of 0.0.2 takes part in the job "report".
import { folderOf } from "@gc/harness/released"
import * as Effect from "effect/Effect"
import * as Layer from "effect/Layer"
import * as Stream from "effect/Stream"
import { registerHooks } from "node:module"
import { pathToFileURL } from "node:url"

const [release, cookie, ...seeds] = process.argv.slice(2)
const parentURL = pathToFileURL(`${folderOf(release)}/index.js`).href
registerHooks({
  resolve: (specifier, context, next) =>
    next(specifier, specifier.startsWith("@gc/") ? { ...context, parentURL } : context)
})

const Cluster = await import("@gc/core/Cluster")
const Static = await import("@gc/discovery-static")
const Tcp = await import("@gc/transport-tcp")

const print = (line) => Effect.sync(() => console.log(line))

const program = Effect.gen(function* () {
  const cluster = yield* Cluster.Cluster
  const presence = yield* cluster.openChannel("gc/presence/online")
  const echo = yield* cluster.openChannel("echo")
  yield* Effect.forkScoped(Effect.forever(Effect.andThen(presence.receive, print("received a message of a presence"))))
  yield* Effect.forkScoped(
    Effect.forever(Effect.flatMap(echo.receive, ([{ from, message }]) => echo.send(from, message)))
  )
  if (release === "0.0.2") {
    const Oldest = yield* Effect.promise(() => import("@gc/core/Oldest"))
    yield* Effect.forkScoped(Oldest.run("report", print("runs the job"), { minMembers: 2 }))
  }
  yield* Stream.runForEach(cluster.events, ({ _tag, member }) =>
    print(`${_tag} ${member.name} ${Object.keys(member.metadata).join()}.`)
  )
})

const layer = Cluster.layer({ cluster: "tests", node: `r${release}@127.0.0.1`, cookie }).pipe(
  Layer.provide([Static.layer(seeds), Tcp.layer({ host: "127.0.0.1", port: 0 })])
)

await Effect.runPromise(Effect.provide(Effect.scoped(program), layer))
