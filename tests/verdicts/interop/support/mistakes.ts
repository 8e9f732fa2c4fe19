/** The rows of the table of mistakes: single changes to a working set-up, and the set-ups that are healthy. */
import { Daemon } from "@gc/discovery-epmd"
import * as Client from "@gc/discovery-epmd/unstable/Client"
import { failing, type Handler, silent } from "@gc/harness/dnsServer"
import * as Effect from "effect/Effect"
import type * as Scope from "effect/Scope"
import { once } from "node:events"
import { connect, createServer } from "node:net"
import { pipeline } from "node:stream"
import { cookieOf } from "./deployment.ts"
import { type Change, type Kind, machines, type Site, type Started } from "./site.ts"
import { until } from "./until.ts"

/**
 * What has to happen. With `warns`, both the log and the doctor name the cause. With `cannotKnow`, the nodes stay apart
 * without a warning, and the doctor prints values in which they differ.
 */
export type Expected = "forms" | "cannotKnow" | "quiet" | { readonly refused: RegExp } | { readonly warns: RegExp }

export type SetUp = (site: Site) => Effect.Effect<unknown, unknown, Scope.Scope>

export type Row = readonly [name: string, expected: Expected, setUp: SetUp]

type Discovery = Kind["discovery"]

const warns = (cause: RegExp): Expected => ({ warns: cause })

const everywhere =
  (change: (site: Site, machine: number) => Change): SetUp =>
  (site) =>
    Effect.forEach(machines, (machine) => site.start(machine, change(site, machine)), { concurrency: 3 })

const onLast = (change: (site: Site) => Change): SetUp =>
  everywhere((site, machine) => (machine === 3 ? change(site) : {}))

const options = (of: (site: Site) => object): SetUp => everywhere((site) => ({ discovery: of(site) }))

const lastOptions = (of: (site: Site) => object): SetUp => onLast((site) => ({ discovery: of(site) }))

/** Two nodes connect as soon as one direction works, so a wrong `advertise` only shows between two that share a seed. */
const withOneSeed = (change: (site: Site) => Change): SetUp =>
  everywhere((site, machine) => ({
    ...(machine > 1 && change(site)),
    ...(site.discovery === "static" && { discovery: { nodes: [site.addressOf(1)] } })
  }))

const advertising = (address: (site: Site) => string): SetUp =>
  withOneSeed((site) => ({ transport: { advertise: address(site) } }))

const anotherNode = /different node is answering|points back to this node/
const closedPort = /nothing is listening/
const unknownHost = /cannot be resolved/
const sameName = /same name|already registered|also called/
const otherTransport =
  /none of this node's transports|not a gc node|other than a gc node|closed the connection|does not recognise|WebSocket/

const common = (discovery: Discovery): ReadonlyArray<Row> => {
  // DNS lists the real addresses, whatever the nodes advertise.
  const unlessDns = (cause: RegExp) => (discovery === "dns" ? "forms" : warns(cause))
  return [
    ["a different cookie", warns(/different cookie/), onLast(() => ({ settings: { cookie: cookieOf("6b") } }))],
    [
      "a different cluster name",
      discovery === "static" || discovery === "dns" ? warns(/different cluster|this cluster name/) : "cannotKnow",
      onLast(({ cluster }) => ({ settings: { cluster: `${cluster}x` } }))
    ],
    [
      "a different transport",
      warns(otherTransport),
      onLast(({ port, transport }) => ({
        settings: { transport: { [transport === "tcp" ? "ws" : "tcp"]: { host: "127.0.0.3", port } } }
      }))
    ],
    ["a different security mode", warns(/security mode/), onLast(() => ({ settings: { security: "plain" } }))],
    ["one name for all nodes", warns(sameName), everywhere(() => ({ settings: { node: "web@127.0.0.1" } }))],
    ["the first machine's advertise on all", unlessDns(anotherNode), advertising(({ addressOf }) => addressOf(1))],
    ["localhost in advertise", unlessDns(anotherNode), advertising(({ port }) => `localhost:${port}`)],
    ["a wrong port in advertise", unlessDns(closedPort), advertising(({ unused }) => `127.0.0.1:${unused}`)],
    ["a misspelled host in advertise", unlessDns(unknownHost), advertising(({ port }) => `wbe.invalid:${port}`)],
    [
      "a maxMembers that is too low",
      warns(/maximum number of members/),
      everywhere(() => ({ settings: { maxMembers: 1 } }))
    ]
  ]
}

/** Lists the nodes under other names, both with and without the node itself. */
const misnamed = (what: string, listed: (machine: number) => string, settings?: (machine: number) => object) =>
  [true, false].map((hasSelf): Row => [
    `${what}, in a list ${hasSelf ? "with" : "without"} the node itself`,
    warns(anotherNode),
    everywhere(({ port }, machine) => ({
      settings: settings?.(machine) ?? {},
      discovery: {
        nodes: machines.filter((each) => hasSelf || each !== machine).map((each) => `${listed(each)}:${port}`)
      }
    }))
  ])

const withAaaa =
  (handler: Handler, discovery: object = {}): SetUp =>
  (site) => {
    const { handle } = site.dns!
    site.dns!.handle = (query) => (query.type === "AAAA" ? handler : handle)(query)
    return options(() => discovery)(site)
  }

const noRecords = warns(/no records/)

const changed = (url: string, parts: Partial<URL>): object => ({ url: Object.assign(new URL(url), parts).href })

/** Runs the epmd of the second machine, and registers a node there. A node itself only registers at 127.0.0.1. */
const onSecondEpmd = Effect.fnUntraced(function* ({ addressOf, port, shared, transport, unused }: Site, node: string) {
  // A daemon always listens on 127.0.0.1 too, so this one gets another port, and a relay from the second machine.
  yield* Daemon.serve({ host: "127.0.0.1", port: unused })
  const extra = Buffer.from(`gc1 - ${node} ${transport === "tcp" ? "tls" : "wss"}://${addressOf(2)}`)
  yield* Client.register({ name: node.split("@")[0]!, port, extra }, "127.0.0.1", { port: unused })
  const relay = createServer((near) => pipeline(near, connect(unused, "127.0.0.1"), near, () => {}))
  yield* Effect.addFinalizer(() => Effect.sync(() => relay.close()))
  yield* Effect.promise(() => once(relay.listen(shared, "127.0.0.2"), "listening"))
})

const twoHosts = ["127.0.0.1", "127.0.0.2"]

const particular: Readonly<Record<Discovery, ReadonlyArray<Row>>> = {
  static: [
    ["a wrong port", warns(closedPort), options(({ unused }) => ({ nodes: [`127.0.0.1:${unused}`] }))],
    ["a misspelled host", warns(unknownHost), options(({ port }) => ({ nodes: [`wbe.invalid:${port}`] }))],
    ["a wrong protocol", warns(/none of this node's transports/), options(() => ({ protocol: "http" }))],
    ["an invalid entry", { refused: /nodes/ }, options(() => ({ nodes: ["web-1:43700000"] }))],
    [
      "a reference to a vault as the cookie",
      { refused: /reference to a secret/ },
      everywhere(() => ({ settings: { cookie: "op://shop/cluster/cookie" } }))
    ],
    [
      "a placeholder in the cluster name",
      { refused: /placeholder/ },
      everywhere(() => ({ settings: { cluster: "shop-$(PREVIEW)" } }))
    ],
    ["an empty list", "cannotKnow", options(() => ({ nodes: [] }))],
    [
      "only the node's own address",
      "cannotKnow",
      everywhere(({ addressOf }, each) => ({ discovery: { nodes: [addressOf(each)] } }))
    ],
    ...misnamed("another basename", (machine) => `app@127.0.0.${machine}`),
    ...misnamed(
      "no node option",
      (machine) => `web-${machine}@127.0.0.${machine}`,
      () => ({ node: undefined })
    ),
    ...misnamed(
      "other host names",
      (machine) => `web@127.0.0.${machine}`,
      (machine) => ({ node: `web@web-${machine}.shop.test` })
    )
  ],
  dns: [
    ["a misspelled domain", noRecords, options(() => ({ domain: "wbe.test." }))],
    ["a missing search domain", noRecords, options(() => ({ domain: "web", search: ["shop.test"] }))],
    ["a wrong type", noRecords, options(() => ({ type: "AAAA" }))],
    ["a service without its type", noRecords, options(() => ({ domain: "_gc._tcp.web.test." }))],
    ["a service with _udp", noRecords, options(() => ({ domain: "_gc._udp.web.test.", type: "SRV", port: undefined }))],
    ["no ready endpoints", noRecords, (site) => Effect.forEach(machines, (each) => site.start(each, {}, false))],
    ["a wrong port", warns(closedPort), options(({ unused }) => ({ port: unused }))],
    ["a wrong basename", warns(anotherNode), options(() => ({ basename: "app" }))],
    ["a wrong protocol", warns(/none of this node's transports/), options(() => ({ protocol: "http" }))],
    [
      "a wrong server",
      warns(/no DNS server|ECONNREFUSED/),
      options(({ unused }) => ({ servers: [`127.0.0.1:${unused}`] }))
    ],
    ["AAAA queries that fail", "forms", withAaaa(failing(2))],
    ["AAAA queries that are refused", "forms", withAaaa(failing(5))],
    ["AAAA queries that are dropped", "forms", withAaaa(silent)],
    [
      "dropped AAAA queries and search domains",
      "forms",
      withAaaa(silent, { domain: "web", search: ["a.test", "b.test", "test"] })
    ]
  ],
  gossip: [
    ["a different port", "cannotKnow", lastOptions(({ unused }) => ({ port: unused }))],
    ["a different format", "cannotKnow", lastOptions(() => ({ format: "libcluster", insecure: true }))],
    ["a misspelled interface", warns(/interface/), options(() => ({ multicastIf: "etho" }))],
    ["an address that is no group", { refused: /multicastAddr/ }, options(() => ({ multicastAddr: "230.1.1" }))]
  ],
  epmd: [
    ["a port without an epmd", warns(/no epmd is running/), lastOptions(({ unused }) => ({ port: unused }))],
    ["a different port", "cannotKnow", lastOptions(({ unused }) => ({ port: unused, daemon: { host: "127.0.0.1" } }))],
    ["a wrong host", warns(/no epmd is running/), options(() => ({ hosts: ["127.0.0.9"] }))],
    [
      "a misspelled name in nodes",
      warns(/none of those in the nodes option/),
      options(() => ({ nodes: ["wbe-1@127.0.0.1"] }))
    ],
    [
      "other host names in nodes",
      warns(/none of those in the nodes option/),
      options(() => ({ hosts: ["127.0.0.1"], nodes: machines.map((each) => `web-${each}@web-${each}`) }))
    ],
    [
      "one name on two machines",
      warns(sameName),
      Effect.fnUntraced(function* (site) {
        const settings = { node: "web@shop" }
        yield* onSecondEpmd(site, settings.node)
        yield* site.start(2, { settings, discovery: { hosts: ["127.0.0.2"], register: false } })
        yield* site.start(1, { settings, discovery: { hosts: twoHosts } })
      })
    ]
  ],
  postgres: [
    [
      "a wrong port",
      warns(/ECONNREFUSED|refused/),
      lastOptions(({ unused, urls }) => changed(urls.postgres, { port: `${unused}` }))
    ],
    [
      "a misspelled database",
      warns(/does not exist/),
      lastOptions(({ urls }) => changed(urls.postgres, { pathname: "/odrers" }))
    ],
    [
      "a misspelled user",
      warns(/does not exist|password/),
      lastOptions(({ urls }) => changed(urls.postgres, { username: "psotgres" }))
    ],
    ["a misspelled schema", warns(/pubilc.*does not exist/), lastOptions(() => ({ table: "pubilc.gc_nodes" }))],
    [
      "a different database",
      "cannotKnow",
      lastOptions(({ urls }) => changed(urls.postgres, { pathname: "/template1" }))
    ],
    ["a different table", "cannotKnow", lastOptions(() => ({ table: "gc_node" }))]
  ],
  redis: [
    [
      "a wrong port",
      warns(/ECONNREFUSED/),
      lastOptions(({ unused, urls }) => changed(urls.redis, { port: `${unused}` }))
    ],
    [
      "a database that doesn't exist",
      warns(/out of range/),
      lastOptions(({ urls }) => changed(urls.redis, { pathname: "/99" }))
    ],
    ["a different database", "cannotKnow", lastOptions(({ urls }) => changed(urls.redis, { pathname: "/1" }))],
    ["a different prefix", "cannotKnow", lastOptions(() => ({ prefix: "cg" }))],
    [
      "a user that may only read",
      warns(/cannot list this node.*NOPERM/),
      Effect.fnUntraced(function* (site) {
        const socket = connect(Number(new URL(site.urls.redis).port), "127.0.0.1")
        yield* Effect.promise(() =>
          once(socket.resume().end("ACL SETUSER reader on >secret ~* +@all -set\r\n"), "close")
        )
        yield* options(({ urls }) => changed(urls.redis, { username: "reader", password: "secret" }))(site)
      })
    ]
  ]
}

const haveMembers = (count: number, ...nodes: ReadonlyArray<Started>) =>
  Effect.forEach(nodes, ({ members }) =>
    until(`a node has ${count} members`, () => Effect.map(members, (each) => each === count))
  )

/** Makes a static list name only the machines that a row uses. */
const among = ({ addressOf, discovery }: Site, ...used: ReadonlyArray<number>): Change =>
  discovery === "static" ? { discovery: { nodes: used.map(addressOf) } } : {}

const crashAndRestart = (settings: object): SetUp =>
  Effect.fnUntraced(function* (site) {
    const change = { ...among(site, 1, 2), settings }
    const survivor = yield* site.start(1, among(site, 1, 2))
    const crash = yield* site.spawn(2, change)
    yield* haveMembers(2, survivor)
    yield* crash
    yield* haveMembers(2, yield* site.start(2, change), survivor)
  })

const healthy: ReadonlyArray<Row> = [
  ["one replica", "quiet", (site) => site.start(1, among(site, 1))],
  [
    "machines that start seconds apart",
    "quiet",
    (site) =>
      Effect.forEach(machines, (each) => Effect.delay(site.start(each), (each - 1) * 4_000), { concurrency: 3 }).pipe(
        Effect.flatMap((nodes) => haveMembers(3, ...nodes))
      )
  ],
  [
    "a rolling restart with generated names",
    "quiet",
    Effect.fnUntraced(function* ({ start }) {
      const change = { settings: { node: undefined } }
      const nodes = yield* Effect.forEach(machines, (each) => start(each, change), { concurrency: 3 })
      for (const machine of machines) {
        yield* haveMembers(3, ...nodes)
        yield* nodes[machine - 1]!.stop
        nodes[machine - 1] = yield* start(machine, change)
      }
      yield* haveMembers(3, ...nodes)
    })
  ],
  [
    "scaling down to one",
    "quiet",
    Effect.fnUntraced(function* ({ start }) {
      const nodes = yield* Effect.forEach(machines, (each) => start(each), { concurrency: 3 })
      yield* haveMembers(3, ...nodes)
      for (const { stop } of nodes.slice(1)) yield* stop
    })
  ]
]

const crashes: ReadonlyArray<Row> = [
  ["a crash and a restart with a fixed name", "quiet", crashAndRestart({})],
  ["a crash and a restart with a generated name", "quiet", crashAndRestart({ node: undefined })]
]

const twoApps: Row = [
  "two apps on one server",
  "quiet",
  ({ cluster, start }) =>
    Effect.andThen(start(1), start(2, { settings: { cluster: `${cluster}-admin`, cookie: cookieOf("6b") } }))
]

const alsoHealthy: Readonly<Record<Discovery, ReadonlyArray<Row>>> = {
  static: [],
  dns: [
    [
      "a pod that is listed after 15 s",
      "quiet",
      ({ listed, start }) =>
        Effect.map(Effect.andThen(start(1, {}, false), Effect.sleep("15 seconds")), () => listed.add(1))
    ]
  ],
  gossip: [twoApps],
  epmd: [
    twoApps,
    [
      "a second epmd that starts seconds later",
      "quiet",
      Effect.fnUntraced(function* (site) {
        const first = yield* site.start(1, { discovery: { hosts: twoHosts } })
        yield* Effect.sleep("6 seconds")
        yield* onSecondEpmd(site, site.nameOf(2))
        yield* haveMembers(2, first, yield* site.start(2, { discovery: { hosts: twoHosts, register: false } }))
      })
    ]
  ],
  postgres: [twoApps],
  redis: [twoApps]
}

/** The rows of each discovery. A crash needs a process, so the brief size only has those of the sources that keep listing a crashed node. */
export const rowsOf = (discovery: Discovery, isFull: boolean): ReadonlyArray<Row> => [
  ...common(discovery),
  ...particular[discovery],
  ...healthy,
  ...alsoHealthy[discovery],
  ...(isFull || ["gossip", "postgres", "redis"].includes(discovery) ? crashes : [])
]
