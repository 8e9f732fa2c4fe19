/** Serves the page that the argument describes (see `PageOptions`), so that a test can pause it or cut it off. */
import * as Observer from "@gc/core/Observer"
import { Discovery } from "@gc/core/Discovery"
import * as Static from "@gc/discovery-static"
import * as Tcp from "@gc/transport-tcp"
import * as LivePage from "@gc/ui"
import * as Effect from "effect/Effect"
import * as Redacted from "effect/Redacted"
import { createServer } from "node:http"

const { cookie, hosts, listen, peers, redis } = JSON.parse(process.argv[2])
const discovery =
  redis === undefined ? Static.layer(peers) : (await import(redis.library)).layer({ url: Redacted.make(redis.url) })

const serve = Effect.gen(function* () {
  const observer = yield* Observer.make({ cluster: "orders", cookie })
  const { handler } = yield* LivePage.make({ observer, discovery: yield* Discovery, hosts, token: "kT4wq9ZrLm2Xv7Bd" })
  const server = createServer(handler)
  server.listen(listen, () => process.stdout.write(`serving /#kT4wq9ZrLm2Xv7Bd on ${server.address().port}\n`))
  return yield* Effect.never
})

// Without a link to a node, the page has stopped watching.
setInterval(() => {
  const sockets = process.getActiveResourcesInfo().filter((name) => name === "TCPSocketWrap")
  process.stdout.write(`has ${sockets.length} sockets\n`)
}, 1_000)

await Effect.runPromise(Effect.scoped(Effect.provide(serve, [discovery, Tcp.layer()])))
