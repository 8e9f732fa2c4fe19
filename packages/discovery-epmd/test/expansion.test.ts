import { assert, describe, it } from "@effect/vitest"
import * as Address from "@gc/core/Address"
import { Daemon } from "@gc/discovery-epmd"
import * as Client from "@gc/discovery-epmd/unstable/Client"
import * as Effect from "effect/Effect"
import { Expansion, isLimited } from "../src/internal/expansion.ts"

const external = ["203.0.113.7", "10.0.0.7"]
const bridge = "172.17.0.1"

describe("isLimited, which tells whether a node listens on only some addresses of its machine,", () => {
  it.each<readonly [hosts: ReadonlyArray<string>, expected: boolean]>([
    [["127.0.0.1"], true],
    [["10.0.0.7"], true],
    [[bridge], true],
    [external, false],
    [["rosa"], false],
    [["198.51.100.1"], false]
  ])("judges the advertised hosts %j as %s", (hosts, expected) => {
    const addresses = hosts.map((host) => Address.make("tcp", host, 4_370))
    assert.strictEqual(isLimited(addresses, [...external, bridge], external), expected)
  })
})

describe("a daemon", () => {
  it.live("only looks for more addresses to listen on after it has accepted a registration", () =>
    Effect.gen(function* () {
      const ports: Array<number> = []
      const { port } = yield* Effect.provideService(Daemon.serve({ port: 0 }), Expansion, (entry) => {
        ports.push(entry.port)
        return []
      })
      yield* Client.register({ name: "a", port: 1 }, "127.0.0.1", { port })
      yield* Effect.flip(Client.register({ name: "a", port: 2 }, "127.0.0.1", { port }))
      assert.deepStrictEqual(ports, [1])
    })
  )
})
