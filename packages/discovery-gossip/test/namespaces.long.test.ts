import { assert, beforeEach, describe, it } from "@effect/vitest"
import { node } from "@gc/harness/Child"
import { inside, ip, makePair, removeAll, unavailable } from "@gc/harness/namespaces"
import { start } from "@gc/harness/start"
import { until } from "@gc/harness/until"
import * as Effect from "effect/Effect"

const program = new URL("support/listen.ts", import.meta.url)

const reason = unavailable()

/** Two network namespaces that are connected by interfaces named `gc0`. All interfaces are down, loopback included. */
const pair = Effect.acquireRelease(
  Effect.sync(() => makePair("gc0")),
  (names) => Effect.sync(() => removeAll(names))
)

const listen = Effect.fnUntraced(function* (namespace: string, options: object, name: string, port: number) {
  const { child } = yield* start([...inside(namespace), ...node(program, JSON.stringify(options), name, String(port))])
  return {
    get lookups(): ReadonlyArray<string> {
      return child.lines.filter((line) => !line.startsWith("["))
    }
  }
})

const untilLast = (node: { readonly lookups: ReadonlyArray<string> }, text: string) =>
  until(
    text,
    () => node.lookups.at(-1) === text,
    () => node.lookups
  )

/** Connects both namespaces, without a default route. */
const bringUp = (names: ReadonlyArray<string>): void => {
  for (const [index, name] of names.entries()) {
    ip("-n", name, "addr", "add", `10.77.0.${index + 1}/24`, "dev", "gc0")
    ip("-n", name, "link", "set", "gc0", "up")
  }
}

const b = "b@127.0.0.1 at tcp://127.0.0.1:2"
const a = "a@127.0.0.1 at tcp://127.0.0.1:1"
const quick = { interval: 200, lifetime: 2_000 }

describe("two nodes in separate network namespaces", () => {
  beforeEach(({ skip }) => skip(reason !== undefined, reason))

  const cases: ReadonlyArray<readonly [what: string, options: object]> = [
    ["on the interface of the routing table", {}],
    ["on a named interface", { multicastIf: "gc0" }],
    ["on all interfaces", { multicastIf: "all" }],
    ["with broadcasts", { broadcastOnly: true }],
    ["with broadcasts to one address", { broadcastOnly: true, multicastAddr: "10.77.0.255", multicastIf: "gc0" }],
    ["in an IPv6 group", { multicastAddr: "ff02::4370%gc0" }]
  ]
  it.live.each(cases)("find each other %s as soon as the network is up", ([, options]) =>
    Effect.gen(function* () {
      const names = yield* pair
      const one = yield* listen(names[0], { ...quick, ...options }, "a", 1)
      const other = yield* listen(names[1], { ...quick, ...options }, "b", 2)
      yield* until("a failed lookup", () => one.lookups.length > 0 && other.lookups.length > 0)
      assert.match(one.lookups[0] ?? "", /^unknown: discovery gossip: /)
      for (const [index, name] of names.entries()) {
        ip("-n", name, "addr", "add", `10.77.0.${index + 1}/24`, "dev", "gc0")
        ip("-n", name, "link", "set", "gc0", "up")
        ip("-n", name, "route", "add", "default", "dev", "gc0")
      }
      yield* untilLast(one, b)
      yield* untilLast(other, a)
      assert.lengthOf(
        one.lookups.filter((lookup) => lookup.startsWith("unknown")),
        1,
        "the missing network is reported once"
      )
    })
  )

  it.live.each([
    ["their own addresses", {}, ["10.77.0.1", "10.77.0.2"]],
    ["their own addresses, with broadcasts", { broadcastOnly: true }, ["10.77.0.1", "10.77.0.2"]],
    ["the broadcast address of a small subnet", { broadcastOnly: true }, ["10.77.0.127", "10.77.0.127"]]
  ] as const)("find each other if they start before their link with %s as ifAddr", ([, options, addresses]) =>
    Effect.gen(function* () {
      const names = yield* pair
      for (const [index, name] of names.entries())
        ip("-n", name, "addr", "add", `10.77.0.${index + 1}/25`, "dev", "gc0")
      // The first interface has no carrier until the other one is up too.
      ip("-n", names[0], "link", "set", "gc0", "up")
      const one = yield* listen(names[0], { ...quick, ...options, ifAddr: addresses[0] }, "a", 1)
      yield* until("a first lookup", () => one.lookups.length > 0)
      ip("-n", names[1], "link", "set", "gc0", "up")
      const other = yield* listen(names[1], { ...quick, ...options, ifAddr: addresses[1] }, "b", 2)
      yield* untilLast(one, b)
      yield* untilLast(other, a)
    })
  )

  it.live("find each other with the defaults and without a default route", () =>
    Effect.gen(function* () {
      const names = yield* pair
      bringUp(names)
      const one = yield* listen(names[0], {}, "a", 1)
      const other = yield* listen(names[1], {}, "b", 2)
      yield* untilLast(one, b)
      yield* untilLast(other, a)
    })
  )

  it.live("find the nodes of their own machine without a network, and the others when it is up", () =>
    Effect.gen(function* () {
      const names = yield* pair
      ip("-n", names[0], "link", "set", "lo", "up")
      const one = yield* listen(names[0], quick, "a", 1)
      yield* until("a failed lookup", () => one.lookups.length > 0)
      assert.include(one.lookups[0], "only loopback is available")
      yield* listen(names[0], quick, "b", 2)
      yield* untilLast(one, b)
      bringUp(names)
      yield* untilLast(yield* listen(names[1], quick, "c", 3), `${a}, ${b}`)
    })
  )

  it.live.each(["230.1.1.251", "233.252.1.32"])("find each other in libcluster's format if one has only %s", (group) =>
    Effect.gen(function* () {
      const names = yield* pair
      bringUp(names)
      const options = { ...quick, format: "libcluster", insecure: true }
      const one = yield* listen(names[0], options, "a", 1)
      const other = yield* listen(names[1], { ...options, multicastAddr: group }, "b", 2)
      yield* untilLast(one, "b@127.0.0.1")
      yield* untilLast(other, "a@127.0.0.1")
    })
  )

  it.live("find each other on an interface beyond the 20 memberships of a socket", () =>
    Effect.gen(function* () {
      const names = yield* pair
      // Interfaces are listed in the order of their creation, so gc0 is created again as the last one.
      ip("-n", names[0], "link", "del", "gc0")
      for (let index = 0; index < 20; index++) {
        ip("-n", names[0], "link", "add", `x${index}`, "up", "type", "veth", "peer", "name", `y${index}`)
        ip("-n", names[0], "link", "set", `y${index}`, "up")
        ip("-n", names[0], "addr", "add", `10.78.${index}.1/24`, "dev", `x${index}`)
      }
      ip("link", "add", "gc0", "netns", names[0], "type", "veth", "peer", "name", "gc0", "netns", names[1])
      bringUp(names)
      const one = yield* listen(names[0], { ...quick, multicastIf: "all" }, "a", 1)
      const other = yield* listen(names[1], quick, "b", 2)
      yield* untilLast(one, b)
      yield* untilLast(other, a)
    })
  )

  it.live("keep their peers while the interface is missing, and continue on its replacement", () =>
    Effect.gen(function* () {
      const names = yield* pair
      bringUp(names)
      const options = { interval: 200, lifetime: 60_000, multicastIf: "gc0" }
      const one = yield* listen(names[0], options, "a", 1)
      const other = yield* listen(names[1], options, "b", 2)
      yield* untilLast(one, b)
      yield* untilLast(other, a)
      ip("-n", names[0], "link", "del", "gc0")
      yield* until("a failed lookup", () => (one.lookups.at(-1) ?? "").startsWith("unknown"))
      ip("link", "add", "gc0", "netns", names[0], "type", "veth", "peer", "name", "gc0", "netns", names[1])
      bringUp(names)
      yield* untilLast(one, b)
      yield* untilLast(other, a)
      // If the other node took over a second to start, this one has rightly reported an empty list before it found that peer.
      assert.notInclude(one.lookups.slice(one.lookups.indexOf(b)), "", "no peer was removed")
    })
  )
})
