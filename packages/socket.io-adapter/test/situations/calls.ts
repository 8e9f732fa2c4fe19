/** Makes random calls of socket.io, and tells the judge which of the guide's limits apply to each. */
import type { Socket } from "socket.io"
import type { Fixture, Host, Node } from "./fixture.ts"
import { type Call, type Limit, type Method, methods, type Receiver } from "./judge.ts"

export const dynamicNamespaces = ["/doc-1", "/doc-2"]
export const namespaces = ["/", "/fixed", ...dynamicNamespaces]
export const rooms = ["red", "green", "blue"]
export const requestsTimeout = 1_000

export interface Payload {
  readonly number: number
  readonly bytes?: Uint8Array
  /** A late reply comes after `requestsTimeout`. */
  readonly replyTime: "now" | "after the event" | "late"
  readonly wantsReaction: boolean
}

export const bytesOf = (number: number) => Buffer.from([0, number, 255])

/** Counts hundredths of a second, but only while the event loop keeps turning. */
export const clock = { ticks: 0 }
setInterval(() => clock.ticks++, 10).unref()

interface Context {
  /** The socket in whose handler the call is made. */
  readonly socket?: Socket
  /** The `serverSideEmit` to which the call reacts. */
  readonly cause?: Call | undefined
  readonly method?: Method
  readonly replyTime?: Payload["replyTime"]
}

type Replies = ReadonlyArray<{ readonly id: string; readonly number?: number }>

/** Returns the servers that the limit for new servers lets a call miss. */
const unheardOf = ({ hosts, settings }: Fixture, caller: Host, cause: Call | undefined) =>
  hosts.filter(({ isNew, isSecond, name, node }) => {
    if (name === cause?.server || node === caller.node) return false
    const member = caller.node.cluster.members.find(({ instance }) => instance === node.cluster.self.instance)
    // The metadata of a second server can't be told from that of the first, whose end may still be on its way.
    if (isNew) return isSecond || member?.metadata["socket.io"] === undefined
    return caller.isNew && (!settings.listsAll || caller.node.hasJoinedSlowly) && member === undefined
  })

export const makeCall = (fixture: Fixture, host: Host, place: string, context: Context = {}): Call | undefined => {
  const { chance, pick } = fixture
  const trouble = fixture.trouble?.isOver ? undefined : fixture.trouble
  const isTroubled = trouble?.nodes.includes(host.node)
  if (!fixture.makesCalls || (isTroubled && trouble?.kind.endsWith("pause"))) return undefined
  const { cause, socket } = context
  const usable = methods.filter((each) => fixture.libraries.createAdapter !== undefined || !each.startsWith("server"))
  const method = context.method ?? pick<Method>([...usable, "emit", "emit", "fetchSockets", "fetchSockets"])
  const isForServers = method.startsWith("server")
  const namespace = socket?.nsp ?? host.io.of(context.method === undefined ? pick(namespaces) : "/")
  const others = fixture.removable.filter((each) => each.namespace === namespace.name && each.id !== socket?.id)
  // Mostly disconnect one client, so that enough of them remain. A client that is already going would go twice.
  const isForMany = fixture.anchors.size === 0 && socket === undefined && chance(0.2)
  const to =
    method === "disconnectSockets" && !isForMany
      ? [(place === "in disconnecting" ? undefined : pick(others)?.id) ?? "nobody"]
      : Array.from({ length: pick([0, 0, 1, 2]) }, () => pick(rooms))
  const except = chance(0.2) ? [pick(rooms)] : []
  const sender = chance(0.5) ? socket : undefined
  const isLocal = chance(0.1) && host.isOpen
  const everywhere = (sender ?? namespace).to(to).except(except)
  const target = isLocal ? everywhere.local : everywhere

  const number = fixture.calls.length
  const replyTime =
    context.replyTime ??
    (method === "emitWithAck" && chance(0.1) ? "late" : pick(["now", "now", "after the event"] as const))
  const payload: Payload = {
    number,
    replyTime,
    wantsReaction: cause === undefined && chance(0.5),
    ...(chance(0.3) && { bytes: bytesOf(number) })
  }
  const timeout = replyTime === "late" ? 2 * requestsTimeout : requestsTimeout
  const unheard = unheardOf(fixture, host, cause)
  const hostOf = ({ server }: Receiver) => fixture.hosts.find(({ name }) => name === server) as Host
  let endedAt = Infinity
  let blocked: Limit | undefined
  const [began, { ticks }] = [performance.now(), clock]
  const hasGap = ({ stalls }: Node, { cluster }: Node) =>
    stalls.some((gap) => gap.instance === cluster.self.instance && Math.abs(gap.ticks - ticks) < 20)
  const ifStalled = ({ node }: Host): Limit | undefined =>
    hasGap(host.node, node) || hasGap(node, host.node) ? "a stall while a link was replaced" : undefined

  const call: Call = {
    number,
    method,
    server: host.name,
    description: `call ${number}, ${method} in ${namespace.name} on ${host.name} ${place},`,
    at: fixture.now(),
    matches: (receiver) => {
      const isHere = hostOf(receiver).node === host.node
      if (receiver.namespace !== namespace.name || isForServers !== fixture.listeners.includes(receiver)) return false
      if (isForServers) return !isHere
      const isIn = (some: ReadonlyArray<string>) => some.some((room) => receiver.rooms.includes(room))
      return (to.length === 0 || isIn(to)) && !isIn(except) && receiver.id !== sender?.id && (isHere || !isLocal)
    },
    mayMiss: (receiver, what) => {
      const other = hostOf(receiver)
      const ifBlocked = what === "reply" ? blocked : undefined
      if (other.node === host.node) return ifBlocked
      if (trouble?.nodes.every((node) => node === host.node || node === other.node)) {
        if (!trouble.kind.endsWith("pause")) return "a crash or a broken link"
        if (trouble.kind === "long pause" && what === "reply" && call.hasTimedOut) return "a paused server"
      }
      if (host.node.leftAt < (what === "call" ? call.at : endedAt)) return "the caller's node has left"
      return unheard.includes(other) ? "a new server" : (ifBlocked ?? ifStalled(other))
    },
    mayTimeOut: () => {
      if (isLocal && !isForServers) return blocked
      if (method === "emitWithAck" && host.node.leftAt < endedAt) return "the caller's node has left"
      if (trouble?.kind === "long pause") return "a paused server"
      // A server that has crashed is no reason to wait.
      if (trouble?.kind === "reset" && isTroubled) return "a crash or a broken link"
      return blocked ?? fixture.hosts.map(ifStalled).find((limit) => limit !== undefined)
    }
  }
  fixture.calls.push(call)

  // A round trip takes far fewer than 20 turns of the event loop, after the time for which the reply is held back.
  const neededTicks = 20 + (method === "fetchSockets" ? 0 : { now: 0, "after the event": 50, late: 110 }[replyTime])
  const onReplies = (replies: Replies) => {
    endedAt = fixture.now()
    call.result = replies.map((each) =>
      (each.number ?? number) === number ? each.id : `a reply to call ${each.number}`
    )
    call.hasTimedOut = performance.now() - began > timeout - 30
    if (call.hasTimedOut && clock.ticks - ticks < neededTicks) blocked = "the test's event loop was blocked"
  }
  const onError = (error: Error & { readonly responses?: Replies }) => {
    onReplies(error.responses ?? [])
    // A `fetchSockets` that fails has no result, and the judge asks why it has timed out.
    if (method === "fetchSockets") delete call.result
    if (/timeout reached|timed out/.test(error.message)) call.hasTimedOut = true
    else fixture.faults.push(`${call.description} failed with ${error.message}`)
  }
  const request = (replies: Promise<unknown>) =>
    fixture.pending.push((replies as Promise<Replies>).then(onReplies, onError))
  const actions: Record<Method, () => unknown> = {
    emit: () => target.emit("event", payload),
    emitWithAck: () => request(target.timeout(timeout).emitWithAck("event", payload)),
    fetchSockets: () => request(target.fetchSockets()),
    socketsJoin: () => target.socketsJoin(String(number)),
    socketsLeave: () => target.socketsLeave(String(number)),
    disconnectSockets: () => target.disconnectSockets(),
    serverSideEmit: () => namespace.serverSideEmit("event", payload),
    serverSideEmitWithAck: () => request(namespace.serverSideEmitWithAck("event", payload))
  }
  actions[method]()
  call.lastNested = fixture.calls.length - 1
  return call
}
