import { assert, it } from "@effect/vitest"
import * as Address from "@gc/core/Address"
import * as Ws from "@gc/transport-ws"
import * as Effect from "effect/Effect"
import { once } from "node:events"
import { Worker } from "node:worker_threads"
import { fixture, plain } from "./support.ts"

/** Runs in a worker thread, so that it answers while the dialer is busy. */
const server = `
const { parentPort, workerData } = require("node:worker_threads")
const { WebSocketServer } = require("ws")
const server = require("node:https").createServer(workerData)
new WebSocketServer({ server, handleProtocols: () => "gc.1" })
server.listen(0, "127.0.0.1", () => parentPort.postMessage(server.address().port))
`

/** Blocks each turn of the event loop for 20 ms. */
const busy = Effect.acquireRelease(
  Effect.sync(() => {
    const work = () => {
      for (const until = performance.now() + 20; performance.now() < until;);
      task.now = setImmediate(work)
    }
    const task = { now: setImmediate(work) }
    return task
  }),
  (task) => Effect.sync(() => clearImmediate(task.now))
)

it.live(
  "a busy process can dial over TLS, even if the server's session tickets arrive before it has sent its request",
  () =>
    Effect.gen(function* () {
      const worker = yield* Effect.acquireRelease(
        Effect.sync(
          () =>
            new Worker(server, { eval: true, workerData: { cert: fixture("node-a.pem"), key: fixture("node-a.key") } })
        ),
        (worker) => Effect.promise(() => worker.terminate())
      )
      const [port] = (yield* Effect.promise(() => once(worker, "message"))) as [number]
      yield* busy
      for (let dials = 0; dials < 5; dials++) {
        const dialer = Ws.make({ ca: fixture("ca.pem") })
        const connection = yield* dialer.dial(Address.make("wss", "localhost", port, "/gc"), plain)
        assert.strictEqual(connection.proof._tag, "Plain")
      }
    })
)
