import * as Address from "@gc/core/Address"
import * as Peer from "@gc/core/Peer"
import { discoverySuite } from "@gc/testkit/suites"
import * as Effect from "effect/Effect"
import { once } from "node:events"
import { createServer } from "node:http"
import { layer } from "../src/index.ts"

const peerAt = (port: number) => Peer.fromAddress(Address.make("tcp", "127.0.0.1", port))
const peers = [peerAt(5_001), peerAt(5_002), peerAt(5_003)] as const
const listOf = (listed: ReadonlyArray<Peer.Peer>) => JSON.stringify(listed.map(Peer.format))

/** Starts the web server that the discovery reads. Each test gets its own server, and can change its list or make it fail. */
const fixture = Effect.gen(function* () {
  let response: { readonly status: number; readonly body: string } = { status: 200, body: listOf(peers) }
  const server = createServer((_, out) => {
    out.writeHead(response.status).end(response.body)
  })
  yield* Effect.acquireRelease(
    Effect.promise(() => once(server.listen(0, "127.0.0.1"), "listening")),
    () => Effect.sync(() => server.close().closeAllConnections())
  )
  const address = server.address()
  const port = typeof address === "object" && address !== null ? address.port : 0
  return {
    layer: layer({ url: `http://127.0.0.1:${port}` }),
    set: (next: ReadonlyArray<Peer.Peer>) =>
      Effect.sync(() => {
        response = { status: 200, body: listOf(next) }
      }),
    fail: Effect.sync(() => {
      response = { status: 503, body: "" }
    })
  }
})

discoverySuite("gc-discovery-example", fixture, {
  peers,
  ends: false,
  changes: true,
  fails: true,
  announces: false,
  polls: true
})
