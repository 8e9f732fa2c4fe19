import * as LocalAddress from "@gc/core/LocalAddress"
import * as LocalMachine from "@gc/core/LocalMachine"
import * as Effect from "effect/Effect"
import * as Option from "effect/Option"
import { randomBytes } from "node:crypto"
import { createSocket, type Socket } from "node:dgram"
import { failed, type Finding, ok } from "./finding.ts"

/** The settings of the source `gossip` that determine where it sends beacons. */
export interface Settings {
  readonly port?: number | undefined
  readonly ifAddr?: string | undefined
  readonly multicastAddr?: string | undefined
  readonly multicastTtl?: number | undefined
  readonly multicastIf?: string | ReadonlyArray<string> | undefined
  readonly broadcastOnly?: boolean | undefined
  readonly format?: string | undefined
}

/** The defaults of the source `gossip`. */
const defaults = { port: 45_892, group: "230.1.1.251", newGroupOfLibcluster: "233.252.1.32" }

/** The number of probes, so that a lost packet does not fail the check. */
const probes = 3

/** Milliseconds between two probes, and after the last one. */
const [probeInterval, probeTimeout] = [150, 600]

/** The maximum number of interfaces to check. */
const maxWays = 32

/** An interface for beacons. If `via` is undefined, the routing table selects it. */
interface Way {
  readonly name: string
  readonly via: string | undefined
  readonly bindTo: string
  readonly target: string
}

interface Plan {
  readonly family: "IPv4" | "IPv6"
  readonly port: number
  readonly bindTo: string
  readonly group: string | undefined
  readonly broadcast: boolean
  readonly ttl: number
  readonly ways: ReadonlyArray<Way>
  readonly missing: ReadonlyArray<string>
}

interface Interface {
  readonly name: string
  /** The interface after the `%` of an IPv6 address. Windows accepts only its number. */
  readonly zone: string
  readonly info: LocalMachine.InterfaceAddress
}

const broadcastOf = ({ address, netmask }: LocalMachine.InterfaceAddress): string => {
  const mask = netmask.split(".").map(Number)
  return address
    .split(".")
    .map((part, index) => Number(part) | (~(mask[index] ?? 255) & 255))
    .join(".")
}

const matches = ({ info, name, zone }: Interface, wish: string): boolean => [info.address, name, zone].includes(wish)

const interfacesOf = (family: Plan["family"]): ReadonlyArray<Interface> =>
  Object.entries(Option.getOrElse(LocalMachine.interfaces(), () => ({}))).flatMap(([name, infos]) => {
    const numbers = infos.flatMap((info) => ("scopeid" in info && info.scopeid !== 0 ? [String(info.scopeid)] : []))
    const zone = (process.platform === "win32" ? numbers[0] : undefined) ?? name
    return infos.filter((info) => info.family === family).map((info) => ({ name, zone, info }))
  })

/** Whether the routing table has an interface for a group. Only then can a socket join it without naming one. */
const hasRoute = (family: Plan["family"], group: string): boolean => {
  const socket = createSocket(family === "IPv6" ? "udp6" : "udp4")
  try {
    socket.addMembership(group)
    return true
  } catch {
    return false
  } finally {
    socket.close()
  }
}

/** The interfaces of a machine without a route: those of its networks, or else any. */
const withoutRoute = (all: ReadonlyArray<Interface>): ReadonlyArray<string> | "all" => {
  const networks = all.filter(({ info }) => LocalAddress.external().includes(info.address))
  return networks.length > 0 ? networks.map(({ name }) => name) : "all"
}

const chosen = (all: ReadonlyArray<Interface>, wanted: ReadonlyArray<string> | "all"): ReadonlyArray<Interface> => {
  if (wanted !== "all") return all.filter((each) => wanted.some((wish) => matches(each, wish)))
  const external = all.filter(({ info }) => !info.internal)
  return external.length > 0 ? external : all
}

const wantedOf = (settings: Settings, zone: string | undefined): ReadonlyArray<string> | "all" | undefined => {
  const { broadcastOnly = false, multicastIf } = settings
  if (multicastIf === "all") return "all"
  if (multicastIf !== undefined) return typeof multicastIf === "string" ? [multicastIf] : multicastIf
  if (zone !== undefined) return [zone]
  return broadcastOnly ? "all" : undefined
}

/** Selects the interfaces for beacons by the same rules as the source. */
const planOf = (settings: Settings): Plan => {
  const { broadcastOnly: broadcast = false } = settings
  const [group, zone] = (settings.multicastAddr ?? (broadcast ? "" : defaults.group)).split("%")
  const family = group?.includes(":") === true ? "IPv6" : "IPv4"
  const any = family === "IPv6" ? "::" : "0.0.0.0"
  const plan = {
    family,
    port: settings.port ?? defaults.port,
    bindTo: settings.ifAddr ?? any,
    group: group === "" ? undefined : group,
    broadcast,
    ttl: settings.multicastTtl ?? 1,
    missing: []
  } as const
  const wanted = wantedOf(settings, zone)
  if (wanted === undefined && plan.group !== undefined && hasRoute(family, plan.group)) {
    return { ...plan, ways: [{ name: "the default route", via: undefined, bindTo: any, target: plan.group }] }
  }
  const all = interfacesOf(family)
  const ways = new Map<string, Way>()
  for (const { info, name, zone } of chosen(all, wanted ?? withoutRoute(all))) {
    if (family === "IPv6") ways.set(name, { name, via: `::%${zone}`, bindTo: any, target: `${plan.group}%${zone}` })
    else if (broadcast || !ways.has(name)) {
      const { address } = info
      const target = plan.group ?? broadcastOf(info)
      ways.set(broadcast ? address : name, { name: `${name} (${address})`, via: address, bindTo: address, target })
    }
  }
  const isThere = (wish: string) => all.some((each) => matches(each, wish))
  const missing = typeof wanted === "object" ? wanted.filter((wish) => !isThere(wish)) : []
  return { ...plan, ways: [...ways.values()].slice(0, maxWays), missing }
}

const socketOf = ({ family }: Plan, shared: boolean): Socket =>
  family === "IPv6"
    ? createSocket({ type: "udp6", reuseAddr: shared, ipv6Only: true })
    : createSocket({ type: "udp4", reuseAddr: shared })

/** Binds a socket until the scope closes. Fails with the code of the error. */
const opened = (make: () => Socket, port: number, address: string) =>
  Effect.acquireRelease(Effect.sync(make), (socket) => Effect.sync(() => socket.close())).pipe(
    Effect.tap((socket) =>
      Effect.callback<void, string>((resume) => {
        socket.once("error", (error) => resume(Effect.fail(LocalMachine.errorCode(error))))
        socket.bind({ address, port, exclusive: true }, () => {
          socket.removeAllListeners("error").on("error", () => {})
          resume(Effect.void)
        })
      })
    )
  )

/** The bytes of a probe. Nodes ignore them: they are neither a beacon of gc nor a heartbeat of libcluster, whose length with a secret is a multiple of 16. */
const probe = (): Buffer => Buffer.from(`gcluster doctor ${randomBytes(9).toString("hex")}`)

const prepare = (plan: Plan, { via }: Way, socket: Socket): void => {
  if (plan.broadcast) return socket.setBroadcast(true)
  if (via !== undefined) socket.setMulticastInterface(via)
  socket.setMulticastTTL(plan.ttl)
  socket.setMulticastLoopback(true)
}

const join = (plan: Plan, { via }: Way, receiver: Socket): void => {
  if (plan.broadcast || plan.group === undefined) return
  if (via === undefined) receiver.addMembership(plan.group)
  else receiver.addMembership(plan.group, via)
}

const send = (socket: Socket, bytes: Buffer, port: number, target: string) =>
  Effect.callback<void, string>((resume) =>
    socket.send(bytes, port, target, (error) =>
      resume(error === null ? Effect.void : Effect.fail(LocalMachine.errorCode(error)))
    )
  )

/** Sends probes over one interface. Returns whether one was received; fails with the code of an error. */
const tryWay = Effect.fnUntraced(function* (plan: Plan, way: Way) {
  const bytes = probe()
  const receiver = yield* opened(() => socketOf(plan, true), plan.port, plan.bindTo)
  const attempt = (action: () => void) => Effect.try({ try: action, catch: LocalMachine.errorCode })
  yield* attempt(() => join(plan, way, receiver))
  const sender = yield* opened(() => socketOf(plan, false), 0, way.bindTo)
  yield* attempt(() => prepare(plan, way, sender))
  const heard = Effect.callback<boolean>((resume) => {
    const listen = (packet: Buffer) => {
      if (packet.equals(bytes)) resume(Effect.succeed(true))
    }
    receiver.on("message", listen)
    return Effect.sync(() => receiver.off("message", listen))
  })
  const sending = Effect.gen(function* () {
    for (let number = 0; number < probes; number++) {
      yield* send(sender, bytes, plan.port, way.target)
      yield* Effect.sleep(probeInterval)
    }
    yield* Effect.sleep(probeTimeout)
    return false
  })
  return yield* Effect.raceFirst(heard, sending)
})

const checkPlan = (plan: Plan): Effect.Effect<ReadonlyArray<Finding>> => {
  const what = plan.broadcast ? "broadcast" : "multicast"
  const at = (target: string) => `${target.includes(":") ? `[${target}]` : target}:${plan.port}`
  const missing = plan.missing.map((name) => failed("multicast", name, "no_interface"))
  if (plan.ways.length === 0 && missing.length === 0)
    return Effect.succeed([failed("multicast", "", "no_interface", `no interface has an ${plan.family} address`)])
  return Effect.forEach(plan.ways, (way) => {
    const about = `${at(way.target)} by ${way.name}`
    return Effect.scoped(tryWay(plan, way)).pipe(
      Effect.match({
        onFailure: (code) => failed("multicast", about, "no_multicast", code),
        onSuccess: (heard) =>
          heard
            ? ok("multicast", about, `this machine receives its own ${what} packets`)
            : failed("multicast", about, "no_multicast", what)
      })
    )
  }).pipe(Effect.map((findings) => [...missing, ...findings]))
}

/** Checks that this machine receives its own packets on each interface and in each group of the source `gossip`. */
export const checkMulticast = (settings: Settings): Effect.Effect<ReadonlyArray<Finding>> =>
  Effect.gen(function* () {
    const findings = yield* checkPlan(planOf(settings))
    const { broadcastOnly, format, multicastAddr } = settings
    if (format !== "libcluster" || multicastAddr !== undefined || broadcastOnly === true) return findings
    const second = yield* checkPlan(planOf({ ...settings, multicastAddr: defaults.newGroupOfLibcluster }))
    return [...findings, ...second.filter(({ reason }) => reason !== "no_interface")]
  })
