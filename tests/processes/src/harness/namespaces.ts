/**
 * Networks of Linux namespaces, in which scenarios drop packets. The bridge has a namespace, too, so that the network of the machine is
 * not touched.
 */
import * as Effect from "effect/Effect"
import type * as Scope from "effect/Scope"
import { spawnSync } from "node:child_process"
import { existsSync } from "node:fs"
import { run } from "./commands.ts"
import type { HarnessError, Seat } from "./seats.ts"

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

/** Seats with a namespace each, on one bridge, and faults for the packets between them. */
export interface Network {
  readonly seats: ReadonlyArray<Seat>
  /** Drops all packets to and from a seat. */
  readonly cut: (seat: Seat) => Effect.Effect<void, HarnessError>
  /** Drops all packets from one seat to another, but none in the other direction. */
  readonly oneWay: (from: Seat, to: Seat) => Effect.Effect<void, HarnessError>
  /** Drops all packets between two groups of seats. */
  readonly part: (left: ReadonlyArray<Seat>, right: ReadonlyArray<Seat>) => Effect.Effect<void, HarnessError>
  /** Drops new connections to a seat. Those that it opens itself pass. */
  readonly firewall: (seat: Seat) => Effect.Effect<void, HarnessError>
  /** Connects to the stopped node of a seat for a second, so that its kernel accepts no more connections. */
  readonly fillBacklog: (seat: Seat) => Effect.Effect<void, HarnessError>
  /** Resets all connections of a seat. */
  readonly sever: (seat: Seat) => Effect.Effect<void, HarnessError>
  /** Drops a share of all packets, from 0 to 1. */
  readonly lose: (share: number) => Effect.Effect<void, HarnessError>
  /** Drops the packets of others to a UDP port of a seat. */
  readonly deafen: (seat: Seat, port: number) => Effect.Effect<void, HarnessError>
  /** Adds an address to a seat. */
  readonly add: (seat: Seat, host: string) => Effect.Effect<void, HarnessError>
  /** Replaces all addresses of a seat by one. */
  readonly renumber: (seat: Seat, host: string) => Effect.Effect<void, HarnessError>
  /** Stops dropping the packets to and from a seat. */
  readonly heal: (seat: Seat) => Effect.Effect<void, HarnessError>
}

/** Creates a network with `count` seats. */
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
  const seats = rooms.map((room, index): Seat => ({
    name: `n${index + 1}@${host(index)}`,
    host: host(index),
    port,
    prefix: inside(room)
  }))
  const at = ({ prefix: [command = "", ...args] }: Seat, program: ReadonlyArray<string>, input?: string) =>
    Effect.asVoid(run(command, [...args, ...program], input))
  const rules = (seat: Seat, lines: ReadonlyArray<string>) =>
    at(seat, ["iptables-restore", "--noflush"], ["*filter", ...lines, "COMMIT", ""].join("\n"))
  const dropFrom = (seat: Seat, others: ReadonlyArray<Seat>) =>
    rules(
      seat,
      others.map((other) => `-A INPUT -i eth0 -s ${other.host} -j DROP`)
    )
  return {
    seats,
    cut: (seat) => rules(seat, ["-A INPUT -i eth0 -j DROP", "-A OUTPUT -o eth0 -j DROP"]),
    oneWay: (from, to) => dropFrom(to, [from]),
    part: (left, right) =>
      Effect.andThen(
        Effect.forEach(left, (seat) => dropFrom(seat, right), { discard: true }),
        Effect.forEach(right, (seat) => dropFrom(seat, left), { discard: true })
      ),
    firewall: (seat) => rules(seat, ["-A INPUT -i eth0 -p tcp --syn -j DROP"]),
    fillBacklog: (seat) =>
      at(seat, [
        "sh",
        "-c",
        `timeout 1 bash -c 'while : <>/dev/tcp/${seat.host}/${seat.port}; do :; done'; test $? = 124`
      ]),
    sever: (seat) => at(seat, ["ss", "--kill", "--tcp", "state", "established"]),
    lose: (share) =>
      Effect.forEach(
        seats,
        (seat) => rules(seat, [`-A INPUT -i eth0 -m statistic --mode random --probability ${share} -j DROP`]),
        { discard: true }
      ),
    deafen: (seat, udpPort) => rules(seat, [`-A INPUT -i eth0 -p udp --dport ${udpPort} ! -s ${seat.host} -j DROP`]),
    add: (seat, newHost) => at(seat, [ip, "addr", "add", `${newHost}/24`, "dev", "eth0"]),
    renumber: (seat, newHost) =>
      at(seat, [ip, "-batch", "-"], `addr flush dev eth0\naddr add ${newHost}/24 dev eth0\n`),
    heal: (seat) => rules(seat, ["-F INPUT", "-F OUTPUT"])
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
