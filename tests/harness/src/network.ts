/**
 * Networks of Linux namespaces, in which scenarios drop packets. The bridge has a namespace, too, so that the network of the machine is
 * not touched.
 */
import * as Effect from "effect/Effect"
import type * as Scope from "effect/Scope"
import { Bridge } from "./bridge.ts"
import { run } from "./commands.ts"
import { inside, makeNamespace, unavailable as namespacesUnavailable } from "./namespaces.ts"
import type { HarnessError, Slot } from "./slots.ts"

/** The subnet of the nodes. It may also exist outside of the namespaces. */
const subnet = "10.213.0"

const port = 4370

/** A namespace that has only a loopback interface. */
export interface Cell {
  readonly prefix: ReadonlyArray<string>
  /** The bytes that have passed its loopback so far, with all headers. */
  readonly bytes: Effect.Effect<number, HarnessError>
}

/** Creates a namespace that has only a loopback interface, so that a scenario can measure its own traffic. */
export const makeCell: Effect.Effect<Cell, HarnessError, Scope.Scope> = Effect.gen(function* () {
  const name = yield* makeNamespace
  const [command = "", ...args] = inside(name)
  return {
    prefix: inside(name),
    bytes: Effect.map(run(command, [...args, "cat", "/proc/net/dev"]), (text) =>
      Number(/^ *lo: *(\d+)/m.exec(text)?.[1] ?? Number.NaN)
    )
  }
})

/** Slots with a namespace each, on one bridge, and faults for the packets between them. */
export interface Network {
  readonly slots: ReadonlyArray<Slot>
  /** Drops all packets to and from a slot. */
  readonly cut: (slot: Slot) => Effect.Effect<void, HarnessError>
  /** Drops all packets from one slot to another, but none in the other direction. */
  readonly oneWay: (from: Slot, to: Slot) => Effect.Effect<void, HarnessError>
  /** Drops all packets between two groups of slots. */
  readonly part: (left: ReadonlyArray<Slot>, right: ReadonlyArray<Slot>) => Effect.Effect<void, HarnessError>
  /** Drops new connections to a slot. Those that it opens itself pass. */
  readonly firewall: (slot: Slot) => Effect.Effect<void, HarnessError>
  /** Connects to the stopped node of a slot for a second, so that its kernel accepts no more connections. */
  readonly fillBacklog: (slot: Slot) => Effect.Effect<void, HarnessError>
  /** Resets all connections of a slot. */
  readonly sever: (slot: Slot) => Effect.Effect<void, HarnessError>
  /** Drops a share of all packets, from 0 to 1. */
  readonly lose: (share: number) => Effect.Effect<void, HarnessError>
  /** Drops the packets of others to a UDP port of a slot. */
  readonly deafen: (slot: Slot, port: number) => Effect.Effect<void, HarnessError>
  /** Adds an address to a slot. */
  readonly add: (slot: Slot, host: string) => Effect.Effect<void, HarnessError>
  /** Replaces all addresses of a slot by one. */
  readonly renumber: (slot: Slot, host: string) => Effect.Effect<void, HarnessError>
  /** Stops dropping the packets to and from a slot. */
  readonly heal: (slot: Slot) => Effect.Effect<void, HarnessError>
}

/** Creates a network with `count` slots. */
export const makeNetwork = Effect.fnUntraced(function* (
  count: number
): Effect.fn.Return<Network, HarnessError, Scope.Scope> {
  const bridge = new Bridge(yield* makeNamespace)
  const rooms = yield* Effect.replicateEffect(makeNamespace, count)
  const slots = rooms.map((room, index): Slot => {
    const host = `${subnet}.${index + 1}`
    bridge.plug(room, [`${host}/24`])
    return { name: `n${index + 1}@${host}`, host, port, prefix: inside(room) }
  })
  const at = ({ prefix: [command = "", ...args] }: Slot, program: ReadonlyArray<string>, input?: string) =>
    Effect.asVoid(run(command, [...args, ...program], input))
  const rules = (slot: Slot, lines: ReadonlyArray<string>) =>
    at(slot, ["iptables-restore", "--noflush"], ["*filter", ...lines, "COMMIT", ""].join("\n"))
  const dropFrom = (slot: Slot, others: ReadonlyArray<Slot>) =>
    rules(
      slot,
      others.map((other) => `-A INPUT -i eth0 -s ${other.host} -j DROP`)
    )
  return {
    slots,
    cut: (slot) => rules(slot, ["-A INPUT -i eth0 -j DROP", "-A OUTPUT -o eth0 -j DROP"]),
    oneWay: (from, to) => dropFrom(to, [from]),
    part: (left, right) =>
      Effect.andThen(
        Effect.forEach(left, (slot) => dropFrom(slot, right), { discard: true }),
        Effect.forEach(right, (slot) => dropFrom(slot, left), { discard: true })
      ),
    firewall: (slot) => rules(slot, ["-A INPUT -i eth0 -p tcp --syn -j DROP"]),
    fillBacklog: (slot) =>
      at(slot, [
        "sh",
        "-c",
        `timeout 1 bash -c 'while : <>/dev/tcp/${slot.host}/${slot.port}; do :; done'; test $? = 124`
      ]),
    sever: (slot) => at(slot, ["ss", "--kill", "--tcp", "state", "established"]),
    lose: (share) =>
      Effect.forEach(
        slots,
        (slot) => rules(slot, [`-A INPUT -i eth0 -m statistic --mode random --probability ${share} -j DROP`]),
        { discard: true }
      ),
    deafen: (slot, udpPort) => rules(slot, [`-A INPUT -i eth0 -p udp --dport ${udpPort} ! -s ${slot.host} -j DROP`]),
    add: (slot, newHost) => at(slot, ["ip", "addr", "add", `${newHost}/24`, "dev", "eth0"]),
    renumber: (slot, newHost) =>
      at(slot, ["ip", "-batch", "-"], `addr flush dev eth0\naddr add ${newHost}/24 dev eth0\n`),
    heal: (slot) => rules(slot, ["-F INPUT", "-F OUTPUT"])
  }
})

/** The reason why this machine cannot create such a network, or `undefined` if it can. */
export const unavailable: Effect.Effect<string | undefined> = Effect.suspend(() => {
  const reason = namespacesUnavailable()
  if (reason !== undefined) return Effect.succeed(reason)
  return Effect.scoped(Effect.flatMap(makeNetwork(1), ({ lose }) => lose(0.5))).pipe(
    Effect.as(undefined),
    Effect.catch((error) => Effect.succeed(error.message)),
    Effect.catchDefect((defect) => Effect.succeed(String(defect)))
  )
})
