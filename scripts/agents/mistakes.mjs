/** The mistakes that each package's AGENTS.md warns about. A row starts with a function that selects the packages it applies to. */
import { isOneBuild } from "../shared/sources.mjs"

const named =
  (...names) =>
  ({ name }) =>
    names.includes(name.slice("@gc/".length))

const usesEffect = (manifest) => !isOneBuild(manifest) && manifest.name !== "@gc/cli"
const isDiscovery = ({ name }) => name.startsWith("@gc/discovery-")
const isTransport = ({ name }) => name.startsWith("@gc/transport-")

export const mistakes = [
  [
    usesEffect,
    "Write Effect 4. Code for Effect 3 doesn't compile, and neither do imports from `@effect/platform` or `@effect/rpc`."
  ],
  [usesEffect, "If the app doesn't use Effect, use `@gc/node` instead of this package."],
  [
    named("core", "transport-tcp", "transport-ws", "node", "cli"),
    "Give all nodes the same `cluster` and cookie. Each machine creates its own `~/.gc.cookie`, so set `GC_COOKIE` when you run on more than one."
  ],
  [
    named("core", "node"),
    "Don't assume that a message arrives. It is delivered at most once, and only to nodes that are members at that moment. Use a call if you need an answer."
  ],
  [
    named("core", "node"),
    "Don't use a leader as a lock. If the network splits, each side elects its own. Protect work that must never run twice with a lock in a database."
  ],
  [
    named("core", "node"),
    "Send messages with topics, which tell a subscriber when it has missed some. Only use a channel if senders should wait for a slow receiver."
  ],
  [
    named("core"),
    "Start the app with `Program.run`, which leaves the cluster when the process receives a signal. Wrap a layer in `Layer.launch` first."
  ],
  [
    named("core"),
    "In production, use `Cluster.layerEnvironment`. `Cluster.layer` reads nothing but the cookie from the environment."
  ],
  [
    named("core"),
    "Provide one `Cluster` layer to the whole app. Every time the layer is built, it starts another node."
  ],
  [
    named("core"),
    "Don't fork a loop over messages, because the first failure would end it for good. Use the `layerHandler` of a `Topics.Service` or `Channel.Service`. For jobs, use `Leader.layer` and `Leader.layerSchedule`."
  ],
  [named("node"), "Call `join` once per process and share the result. Every call starts another node."],
  [
    named("node"),
    "Catch the errors of a channel's `send` and `broadcast`, even if you don't await them. An unhandled rejection exits the process."
  ],
  [
    named("node"),
    "Send only what JSON can represent, in both messages and calls. A `Date` arrives as a string, and a `Map` is rejected."
  ],
  [
    named("node"),
    "Don't expect a handler to see its caller's `AsyncLocalStorage`. Pass what it needs in the `headers` option of the call."
  ],
  [named("node"), "Read the fields of a handler's error, such as `statusCode`, from `error.remote`."],
  [
    named("node"),
    "Don't use the `key` of a call as a lock. During a deploy or a partition, two servers can have the same key."
  ],
  [named("node"), "Don't listen for an `error` event, because there is none."],
  [named("node"), "If the app has its own SIGTERM handler, call `cluster.leave()` in it."],
  [named("cli"), "Use `--json` instead of parsing the tables. If nodes don't connect, run `gcluster doctor` first."],
  [
    isDiscovery,
    "To use two discoveries, combine them with `Discovery.layerMerge`. If you pass both to `Layer.provide`, the node fails to start."
  ],
  [
    isDiscovery,
    "Read the cluster's `members` to learn which nodes are alive. A discovery only lists the peers to connect to."
  ],
  [
    named("discovery-dns"),
    "With A and AAAA records, have all nodes listen on the same port, because these records don't contain one. On Kubernetes, use a headless Service."
  ],
  [
    named("discovery-epmd"),
    "Set `hosts` to find nodes on other machines. Without it, this discovery only finds the nodes on the local machine."
  ],
  [
    named("discovery-gossip"),
    "Don't use gossip in the cloud, where most networks drop multicast. Use DNS, PostgreSQL or Redis there."
  ],
  [
    named("discovery-postgres"),
    "The first node creates the table. If its database user isn't allowed to, run `Postgres.migration()` as a user who is, and grant the permissions that the README lists."
  ],
  [named("discovery-redis"), "Connect directly to the primary. Redis Cluster and Sentinel aren't supported."],
  [
    named("discovery-static"),
    "Give every listed node a fixed port. If you need `port: 0`, use the epmd, PostgreSQL or Redis discovery instead."
  ],
  [isTransport, "Behind NAT or a mapped port, set `advertise` to the address that the other nodes should connect to."],
  [isTransport, "Give each node on a machine a different port, or use `port: 0` to pick a free one."],
  [
    named("transport-ws"),
    "Give each node its own address. Links can't go through a load balancer that picks a node for each connection."
  ],
  [
    named("rpc"),
    "Mark a call as `Repeatable` only if it is safe to run twice. When a call fails with `down`, `lost` or `silent`, its handler may already have run."
  ],
  [named("rpc"), "Give each call a timeout with `Effect.timeout`, because it has none of its own."],
  [named("rpc"), "Keep the schemas on both ends compatible, and give each struct in a union a tag."],
  [
    named("rpc"),
    "Use `@gc/rpc/Procedures` for calls to or from `@gc/node`. `ClusterRpc` has a format of its own, which only `ClusterRpc` can call."
  ],
  [
    named("cache"),
    "Pass a whole transaction to `change`, unless it is one of `effect/sql`. Inside any other, nodes can serve the old row for a few more seconds."
  ],
  [named("cache"), "Put the tenant into the key, because a lookup doesn't get the services of its reader."],
  [
    named("registry"),
    "Wait for `held.ended`, and then close the connection. Otherwise, it stays open after a newer one has taken over."
  ],
  [
    named("reactivity"),
    "Put `Reactivity.mutation` around the whole transaction. A transaction can commit even though its connection breaks."
  ],
  [named("reactivity"), "Use strings and numbers as keys, because the hash of an object can differ between nodes."],
  [
    named("effect-cluster"),
    "Store any state that has to last. An entity loses its memory when it moves to another node."
  ],
  [
    named("effect-cluster"),
    "Give all nodes the same database. A SQLite file only works if they all run on one machine."
  ],
  [
    named("socket.io-adapter"),
    "Pass `createAdapter` the result of `await join()` from `@gc/node`, not a Redis client."
  ],
  [
    named("socket.io-adapter"),
    "If the load balancer has no sticky sessions, call `relaySessions(cluster, io)` on every server."
  ],
  [
    named("socket.io-adapter"),
    "To shut down gracefully, call `cluster.closeOnShutdown(io)` at startup. On its own, `server.close()` waits until every client has disconnected."
  ],
  [
    named("testkit"),
    "The test clock doesn't advance by itself. Move it with `TestClock.adjust`, or wait for the cluster inside `run(effect)`."
  ],
  [
    named("testkit"),
    "Give the nodes that you create a `hex:` cookie. gc takes real time to derive a key from a passphrase, and the test clock doesn't wait for that."
  ],
  [
    named("ui"),
    "Keep the page's address private, because the part after `#` is a secret. To serve the page beyond loopback, add its host names to `hosts` and use HTTPS."
  ]
]
