import { assert, describe, it } from "@effect/vitest"
import { postgres } from "@gc/harness/postgres"
import { until } from "@gc/harness/until"
import { contextOf, run } from "@gc/discovery-tests/nodes"
import * as Effect from "effect/Effect"
import { once } from "node:events"
import { type AddressInfo, connect, createServer } from "node:net"
import { ownSourceAt, registryIn } from "./source.ts"

describe("the client of the plugin", () => {
  it.live("leaves a read-only server once its address leads to the primary", () =>
    Effect.gen(function* () {
      const [standby, primary] = [yield* postgres(), yield* postgres()]
      yield* standby.query("ALTER DATABASE postgres SET default_transaction_read_only = on")
      let { port } = standby
      // Like a host name, this keeps open connections where they are.
      const proxy = createServer((client) => {
        const server = connect(port, "127.0.0.1").on("error", () => client.destroy())
        client
          .on("error", () => server.destroy())
          .pipe(server)
          .pipe(client)
      }).listen(0, "127.0.0.1")
      yield* Effect.addFinalizer(() => Effect.sync(() => proxy.close()))
      yield* Effect.promise(() => once(proxy, "listening"))
      const url = primary.url.replace(`${primary.port}`, `${(proxy.address() as AddressInfo).port}`)
      const { lookups } = yield* run(yield* ownSourceAt(url), contextOf("a"))
      yield* until("a lookup", () => lookups.length > 0)
      assert.include(lookups[0], "this is a standby")
      port = primary.port
      yield* until("the node is listed", () => Effect.map(registryIn(primary).listed, (count) => count === 1))
    })
  )
})
