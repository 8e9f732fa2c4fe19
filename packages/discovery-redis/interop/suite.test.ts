import { programs } from "@gc/harness/redis"
import * as Address from "@gc/core/Address"
import * as Discovery from "@gc/core/Discovery"
import * as NodeName from "@gc/core/NodeName"
import type { Peer } from "@gc/core/Peer"
import { registryClient } from "@gc/discovery-tests/registryClient"
import { discoverySuite } from "@gc/testkit/suites"
import * as Effect from "effect/Effect"
import * as Layer from "effect/Layer"
import * as Redacted from "effect/Redacted"
import { makeConnection } from "../src/internal/connection.ts"
import { options } from "../src/internal/options.ts"
import { registryOf } from "../src/internal/source.ts"
import { redisServer, sourceAt } from "./redisServer.ts"

const peerOf = (basename: string, port: number) => ({
  name: NodeName.make(`${basename}@127.0.0.1`),
  address: Address.make("tcp", "127.0.0.1", port)
})

const peers = [peerOf("p1", 5_001), peerOf("p2", 5_002), peerOf("p3", 5_003)] as const

/** The clusters of the suite's nodes. */
const clusters = ["suite-a", "suite-b", "suite-c"]

/** Each peer has a fixed key, and another one if it is listed twice. The nodes of the suite have other instances. */
const keyOf = (cluster: string, index: number, time: number) => `gc:${cluster}:${`${time}${index}`.padStart(32, "f")}`

const keys = clusters.flatMap((cluster) =>
  peers.flatMap((_, index) => [keyOf(cluster, index, 0), keyOf(cluster, index, 1)])
)

const entriesOf = (listed: ReadonlyArray<Peer>) =>
  clusters.flatMap((cluster) =>
    listed.map(({ address, name }, at) => {
      const index = peers.findIndex((peer) => peer.name === name)
      const time = listed.findIndex((peer) => peer.name === name) === at ? 0 : 1
      const value = { name, addresses: address === undefined ? [] : [Address.format(address)] }
      return [keyOf(cluster, index, time), JSON.stringify(value)] as const
    })
  )

const rights = ["+scan", "+getrange"]

const worldOf = (program: (typeof programs)[number], change: (source: Discovery.Source) => Discovery.Source) =>
  Effect.gen(function* () {
    const { freeze, thaw, url, use } = yield* redisServer(program)
    const set = (next: ReadonlyArray<Peer>) =>
      Effect.andThen(
        thaw,
        use(async (client) => {
          // In one transaction, so that no lookup finds a part of it.
          const step = client.multi().del(keys)
          for (const [key, value] of entriesOf(next)) step.set(key, value)
          await step.exec()
          await client.aclSetUser("node", rights)
        })
      )
    yield* set(peers)
    return {
      layer: Layer.effect(Discovery.Discovery, Effect.map(sourceAt(url, { timeout: "2 seconds" }), change)),
      open: (lease: number) =>
        registryClient(
          Effect.fnUntraced(function* () {
            const settings = { ...(yield* Discovery.readOptions("redis", options, { lease })), url: Redacted.make(url) }
            return registryOf(settings, yield* makeConnection(settings))
          })
        ),
      set,
      hang: freeze,
      fail: use((client) => client.aclSetUser("node", ["-scan", "-getrange"])),
      announced: use(async (client) => (await client.keys("gc:*")).filter((key) => !keys.includes(key)).length)
    }
  })

const unchanged = (source: Discovery.Source) => source

const withoutAnnouncing = (source: Discovery.Source) =>
  Discovery.make({ name: source.name, looks: (context) => source.looks({ ...context, announce: false }) })

const listed = {
  peers,
  ends: false,
  changes: true,
  fails: true,
  hangs: true,
  announces: true,
  meets: true,
  polls: true
}

for (const program of programs) {
  discoverySuite(`a node listed in ${program}`, worldOf(program, unchanged), { ...listed, lease: "2 seconds" })
  const readOnly = { ...listed, announces: false, meets: false }
  discoverySuite(`a node that only reads from ${program}`, worldOf(program, withoutAnnouncing), readOnly)
}
