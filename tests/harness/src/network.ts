/**
 * Networks of Linux namespaces, in which scenarios drop packets. The bridge has a namespace, too, so that the network of the machine is
 * not touched.
 */
import * as Effect from "effect/Effect"
import type * as Scope from "effect/Scope"
import { spawnSync } from "node:child_process"
import { existsSync } from "node:fs"
import { run } from "./commands.ts"
import type { HarnessError, Slot } from "./slots.ts"

/** The subnet of the nodes. It may also exist outside of the namespaces. */
const subnet = "10.213.0"

const port = 4370

const prefix = "gc-processes"

/** The program of iproute2. */
const ip = "ip"

let created = 0

const inside = (namespace: string): ReadonlyArray<string> => [ip, "netns", "exec", namespace]

const batch = (args: ReadonlyArray<string>, lines: ReadonlyArray<string>): Effect.Effect<void, HarnessError> =>
  Effect.asVoid(run(ip, [...args, "-batch", "-"], `${lines.join("\n")}\n`))

/** The namespaces of processes that were killed before they could remove them. */
const stale: Effect.Effect<ReadonlyArray<string>, HarnessError> = Effect.map(run(ip, ["netns", "list"]), (listed) =>
  listed
    .split("\n")
    .map((line) => line.split(" ", 1)[0] ?? "")
    .filter((name) => name.startsWith(`${prefix}-`) && !existsSync(`/proc/${name.split("-")[2]}`))
)

const remove = (names: ReadonlyArray<string>): void => {
  spawnSync(ip, ["-force", "-batch", "-"], { input: names.map((name) => `netns del ${name}\n`).join("") })
}

/** Creates namespaces, and removes them when the scope closes or this process exits. */
const namespaces = (count: number): Effect.Effect<ReadonlyArray<string>, HarnessError, Scope.Scope> =>
  Effect.acquireRelease(
    Effect.gen(function* () {
      remove(yield* stale)
      const group = ++created
      const names = Array.from({ length: count }, (_, index) => `${prefix}-${process.pid}-${group}-${index}`)
      const lastResort = () => remove(names)
      process.on("exit", lastResort)
      yield* batch(
        [],
        names.map((name) => `netns add ${name}`)
      ).pipe(Effect.onError(() => Effect.sync(lastResort)))
      return { names, lastResort }
    }),
    ({ lastResort }) =>
      Effect.sync(() => {
        lastResort()
        process.off("exit", lastResort)
      })
  ).pipe(Effect.map(({ names }) => names))

/** A namespace that has only a loopback interface. */
export interface Cell {
  readonly prefix: ReadonlyArray<string>
  /** The bytes that have passed its loopback so far, with all headers. */
  readonly bytes: Effect.Effect<number, HarnessError>
}

/** Creates a namespace that has only a loopback interface, so that a scenario can measure its own traffic. */
export const makeCell: Effect.Effect<Cell, HarnessError, Scope.Scope> = Effect.gen(function* () {
  const [name = ""] = yield* namespaces(1)
  yield* run(ip, ["-n", name, "link", "set", "lo", "up"])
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
  const [hub = "", ...rooms] = yield* namespaces(count + 1)
  yield* batch(
    ["-n", hub],
    [
      "link add br0 type bridge forward_delay 0",
      "link set br0 up",
      ...rooms.flatMap((room, index) => [
        `link add p${index} type veth peer name eth0 netns ${room}`,
        `link set p${index} master br0 up`
      ])
    ]
  )
  const host = (index: number) => `${subnet}.${index + 1}`
  for (const [index, room] of rooms.entries()) {
    yield* batch(["-n", room], [`addr add ${host(index)}/24 dev eth0`, "link set eth0 up", "link set lo up"])
  }
  const slots = rooms.map((room, index): Slot => ({
    name: `n${index + 1}@${host(index)}`,
    host: host(index),
    port,
    prefix: inside(room)
  }))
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
    add: (slot, newHost) => at(slot, [ip, "addr", "add", `${newHost}/24`, "dev", "eth0"]),
    renumber: (slot, newHost) =>
      at(slot, [ip, "-batch", "-"], `addr flush dev eth0\naddr add ${newHost}/24 dev eth0\n`),
    heal: (slot) => rules(slot, ["-F INPUT", "-F OUTPUT"])
  }
})

/** The reason why this machine cannot create such a network, or `undefined` if it can. */
export const unavailable: Effect.Effect<string | undefined> = Effect.suspend(() => {
  if (process.platform !== "linux") return Effect.succeed("network namespaces need Linux")
  if (process.getuid?.() !== 0) return Effect.succeed("network namespaces need root")
  return Effect.scoped(
    Effect.gen(function* () {
      const { lose } = yield* makeNetwork(1)
      yield* lose(0.5)
    })
  ).pipe(
    Effect.as(undefined),
    Effect.catch((error) => Effect.succeed(error.message))
  )
})
