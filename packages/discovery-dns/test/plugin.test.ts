import { assert, describe, it } from "@effect/vitest"
import type * as Configuration from "@gc/core/Configuration"
import * as Discovery from "@gc/core/Discovery"
import * as Peer from "@gc/core/Peer"
import * as Dns from "@gc/discovery-dns"
import { TestConfiguration } from "@gc/testkit"
import * as Duration from "effect/Duration"
import * as Effect from "effect/Effect"
import * as Stream from "effect/Stream"
import { context, pods, serving } from "./lookups.ts"

const plugins = { discovery: [Dns.plugin] }

/** Returns the peers that the configured source finds. */
const findPeers = (configuration: Configuration.Configuration) =>
  Effect.gen(function* () {
    const source = yield* Discovery.Discovery
    const lookups = yield* Stream.runCollect(Stream.take(source.looks(context), 1))
    return lookups.flatMap((lookup) =>
      lookup._tag === "Peers" ? lookup.peers.map(Peer.format) : [`unknown: ${lookup.error.message}`]
    )
  }).pipe(Effect.provide(TestConfiguration.discovery(configuration)))

describe("discovery.dns in a configuration file", () => {
  it.effect("accepts the example of the README", () =>
    Effect.gen(function* () {
      const { discoveries } = yield* TestConfiguration.fromFile(
        plugins,
        TestConfiguration.sample(new URL("../README.md", import.meta.url))
      )
      assert.deepStrictEqual(
        discoveries.map(({ settings }) => settings),
        [{ domain: "web.internal", type: "A", refreshInterval: Duration.seconds(10) }]
      )
    })
  )

  it.live("accepts every option", () =>
    Effect.gen(function* () {
      const { address } = yield* serving(pods)
      const dns = {
        domain: ["web", "10.0.0.9"],
        type: ["A"],
        hostType: "ip",
        basename: "web",
        port: 4_371,
        protocol: "ws",
        refreshInterval: "infinity",
        respectTtl: true,
        servers: [address],
        search: ["shop"],
        ndots: 5,
        attempts: 1,
        patience: 500,
        rotate: false,
        lookupTimeout: "3 seconds"
      }
      assert.deepStrictEqual(
        yield* Effect.flatMap(TestConfiguration.fromFile(plugins, { discovery: { dns } }), findPeers),
        [
          "web@10.0.0.1 at ws://10.0.0.1:4371",
          "web@10.0.0.2 at ws://10.0.0.2:4371",
          "web@10.0.0.9 at ws://10.0.0.9:4371"
        ]
      )
    })
  )

  it.live("resolves a relative resolvConf from the folder of the file", () =>
    Effect.gen(function* () {
      const dns = { domain: "web.shop", resolvConf: "conf/resolv.conf" }
      const [message] = yield* Effect.flatMap(TestConfiguration.fromFile(plugins, { discovery: { dns } }), findPeers)
      assert.match(message ?? "", /unknown: .*[\\/]gc-\w+[\\/]+conf[\\/]+resolv\.conf.*ENOENT/)
    })
  )

  it.effect.each<readonly [entry: object, says: ReadonlyArray<string>]>([
    [{}, ['domain is missing: expected a domain, such as "web.internal", or a list of 1 to 64']],
    [{ domain: [] }, ["domain is a list of 0: expected a domain"]],
    [
      { domain: ["web", "a..b", "0.0.0.0", 7, "1.2.3"] },
      [
        'domain.1 is "a..b": expected a domain, such as "web.internal" (a name cannot contain an empty label)',
        'domain.2 is "0.0.0.0": expected a domain, such as "web.internal" (nodes cannot connect to an unspecified address)',
        'domain.3 is 7: expected a domain, such as "web.internal"',
        'domain.4 is "1.2.3": expected a domain, such as "web.internal" (it is not a valid IPv4 address)'
      ]
    ],
    [{ domian: "web" }, ["domian is unknown: expected one of domain, type,", "domain is missing: expected"]],
    [{ domain: "web", type: "MX" }, ['type is "MX": expected "A", "AAAA", "SRV", or a list of them']],
    [{ domain: "web", type: ["A", "MX"] }, ['type.1 is "MX": expected "A" or "AAAA" or "SRV"']],
    [{ domain: "web", type: [] }, ["type is a list of 0"]],
    [
      {
        domain: "web",
        hostType: "name",
        basename: "a@b",
        port: 0,
        protocol: "t c p",
        refreshInterval: 0,
        respectTtl: "no",
        servers: ["dns.example", "10.0.0.2"],
        search: ["a b"],
        ndots: 16,
        attempts: 0,
        patience: "soon",
        rotate: 1,
        resolvConf: "",
        lookupTimeout: "infinity"
      },
      [
        'hostType is "name": expected "ip" or "hostname"',
        'basename is "a@b": expected the part before the "@"',
        "port is 0: expected an integer from 1 to 65535",
        'protocol is "t c p": expected a protocol that your transport supports',
        'refreshInterval is 0: expected a positive duration such as "5 seconds", or "Infinity"',
        'respectTtl is "no": expected true or false',
        'servers.0 is "dns.example": expected an IP address with or without a port',
        'search.0 is "a b": expected a domain',
        "ndots is 16: expected an integer from 0 to 15",
        "attempts is 0: expected an integer from 1 to 5",
        'patience is "soon": expected a positive, finite duration',
        "rotate is 1: expected true or false",
        'resolvConf is "": expected the path of a file',
        'lookupTimeout is "infinity": expected a positive, finite duration such as "5 seconds"'
      ]
    ],
    [{ domain: "web", servers: [] }, ["servers is a list of 0: expected 1 to 16 IP addresses"]]
  ])("refuses %j, with a message for each wrong value", ([entry, says]) =>
    Effect.gen(function* () {
      const said = yield* TestConfiguration.problems(TestConfiguration.fromFile(plugins, { discovery: { dns: entry } }))
      assert.lengthOf(said, says.length, said.join("\n"))
      for (const text of says) {
        assert.isTrue(
          said.some((each) => each.startsWith(`discovery.dns.${text}`)),
          `${text}\nin\n${said.join("\n")}`
        )
      }
    })
  )
})

describe("variables of the environment", () => {
  it.live("set the options of the source", () =>
    Effect.gen(function* () {
      const { address } = yield* serving(pods)
      const env = {
        GC_DISCOVERY_DNS_DOMAIN: "web.shop",
        GC_DISCOVERY_DNS_TYPE: "AAAA",
        GC_DISCOVERY_DNS_SERVERS: address,
        GC_DISCOVERY_DNS_PORT: "4371"
      }
      assert.deepStrictEqual(yield* Effect.flatMap(TestConfiguration.fromEnvironment(plugins, env), findPeers), [
        "tcp://[fd00::1]:4371"
      ])
    })
  )

  it.effect("are each reported if they are wrong", () =>
    Effect.gen(function* () {
      const env = { GC_DISCOVERY_DNS_DOMAIN: "web.shop,a..b", GC_DISCOVERY_DNS_PORT: "many" }
      const said = yield* TestConfiguration.problems(TestConfiguration.fromEnvironment(plugins, env))
      assert.lengthOf(said, 2, said.join("\n"))
      assert.isTrue(said.some((text) => /^GC_DISCOVERY_DNS_DOMAIN.* is "a\.\.b": expected a domain/.test(text)))
      assert.isTrue(said.some((text) => text.startsWith('GC_DISCOVERY_DNS_PORT is "many": expected an integer')))
    })
  )
})
