import { assert, describe, it } from "@effect/vitest"
import * as Address from "@gc/core/Address"
import * as Cluster from "@gc/core/Cluster"
import * as Discovery from "@gc/core/Discovery"
import * as Peer from "@gc/core/Peer"
import { Transport } from "@gc/core/Transport"
import { survivors } from "@gc/harness/survivors"
import * as Effect from "effect/Effect"
import * as References from "effect/References"
import { once } from "node:events"
import { type AddressInfo, createServer } from "node:net"
import * as Tcp from "../src/index.ts"

const dials = 30

describe("a node whose dials fail", () => {
  it.live("lets their errors be garbage-collected, because those keep the sockets in memory", () =>
    Effect.gen(function* () {
      const errors: Array<WeakRef<object>> = []
      const tcp = Tcp.make({ host: "127.0.0.1", port: 0 })
      const dial: typeof tcp.dial = (address, security) =>
        Effect.tapError(tcp.dial(address, security), (error) => Effect.sync(() => errors.push(new WeakRef(error))))
      const cluster = yield* Cluster.make({ cluster: "dials", cookie: "a secret of the failed dials" }).pipe(
        Effect.provideService(Transport, { ...tcp, dial }),
        Effect.provideService(Discovery.Discovery, Discovery.empty),
        Effect.provideService(References.MinimumLogLevel, "Error")
      )
      const server = yield* Effect.acquireRelease(
        Effect.sync(() => createServer((socket) => socket.destroy()).listen(0, "127.0.0.1")),
        (listening) => Effect.sync(() => listening.close())
      )
      yield* Effect.promise(() => once(server, "listening"))
      const peer = Peer.fromAddress(Address.parseUnsafe(`tcp://127.0.0.1:${(server.address() as AddressInfo).port}`))
      while (errors.length < dials) yield* Effect.flip(cluster.connect(peer))
      assert.isBelow(yield* Effect.promise(() => survivors(errors)), dials / 2)
    })
  )
})
