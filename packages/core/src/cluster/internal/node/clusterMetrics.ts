import type * as Context from "effect/Context"
import { counter, type Gauge, gauge } from "../../../metrics/NodeMetric.ts"
import { peerViews } from "../../../protocol/node/dialing/peerViews.ts"
import type { NodeState } from "../../../protocol/node/base/state.ts"
import type { LinkTable } from "../link/linkTable.ts"
import { nameNode, type NodeAttributes } from "../../../metrics/internal/metricNode.ts"
import { countedEvents } from "./countedEvents.ts"

const counts = counter({
  name: "gc_events_total",
  description:
    'What happened to a node, by the attribute "event": dials, handshakes, membership events, refusals, drops',
  values: { event: countedEvents }
})
const membersGauge = gauge({ name: "gc_members", description: "Live members, self included" })
const observersGauge = gauge({ name: "gc_observers", description: "Observers that watch this node" })
const linksGauge = gauge({ name: "gc_links", description: "Links in use" })
const expectedGauge = gauge({
  name: "gc_members_expected",
  description: "Nodes that discovery lists, self included: gc_members is lower while one is missing"
})
const peersGauge = gauge({
  name: "gc_peers",
  description: 'Other nodes that are known, by the attribute "state": connected, dialing, waiting, held'
})
const waitingGauge = gauge({
  name: "gc_messages_waiting",
  description: "Messages that wait to be sent, because the other side has not read what came before"
})
const pauses = counter({
  name: "gc_stalled_seconds_total",
  description: "Seconds for which the event loop stood still; stalls below a second count in part"
})

/** The interval in milliseconds at which the gauges about all peers are updated. */
const peersInterval = 1_000

/**
 * While dials are in progress, the peer gauges are updated less often, because an update visits every peer. The
 * interval is this many milliseconds per peer.
 */
const intervalPerPeer = 50

const peerStates = ["connected", "dialing", "waiting", "held"] as const

/** The `gc_*` metrics of a node, with the attributes `cluster` and `node`. */
export class ClusterMetrics {
  readonly #context: Context.Context<never>
  readonly #attributes: NodeAttributes
  readonly #reported = new Map<string, number>()
  /** The last value of each gauge, and of `gc_peers` for each state. */
  readonly #values = new Map<Gauge | string, number>()
  #pausedFor = 0
  #peersReadAt = -Infinity
  #peersCountedAt = -Infinity
  /**
   * The value of `state.changes` when the peers were last counted, so that an unchanged state isn't counted again. It
   * is `undefined` during dials, which change a peer's state without incrementing `state.changes`.
   */
  #peersVersion: number | undefined

  constructor(context: Context.Context<never>, self: { readonly cluster: string; readonly name: string }) {
    this.#context = context
    this.#attributes = { cluster: self.cluster, node: self.name }
    nameNode(context, this.#attributes)
    counts.start(context, this.#attributes)
    pauses.start(context, this.#attributes)
    for (const each of [membersGauge, expectedGauge]) this.#set(each, 1)
    for (const each of [observersGauge, linksGauge, waitingGauge]) this.#set(each, 0)
    for (const state of peerStates) this.#set(peersGauge, 0, { state })
  }

  add(event: string, count = 1): void {
    counts.add(this.#context, count, { ...this.#attributes, event })
  }

  /** Updates the metrics from the counters of the node. */
  report(state: NodeState, links: LinkTable, now: number): void {
    state.counters.forEach(this.#count)
    let observers = 0
    if (state.observers.size > 0) for (const { phase } of state.observers.values()) if (phase === "open") observers++
    this.#set(observersGauge, observers)
    this.#set(membersGauge, 1 + state.liveCount)
    this.#set(linksGauge, links.usable)
    if (state.pausedFor > this.#pausedFor) {
      pauses.add(this.#context, (state.pausedFor - this.#pausedFor) / 1_000, this.#attributes)
      this.#pausedFor = state.pausedFor
    }
    if (now - this.#peersReadAt < peersInterval) return
    this.#peersReadAt = now
    this.#set(waitingGauge, links.waiting)
    if (state.changes === this.#peersVersion) return
    if (state.dials.size > 0 && now - this.#peersCountedAt < intervalPerPeer * state.targets.size) return
    this.#peersCountedAt = now
    this.#peersVersion = state.dials.size === 0 ? state.changes : undefined
    this.#reportPeers(state, now)
  }

  #reportPeers(state: NodeState, now: number): void {
    const counts = { connected: 0, dialing: 0, waiting: 0, held: 0 }
    let expected = 1
    for (const { held, isListed, state: current } of peerViews(state, now)) {
      if (held === "self_connect") continue
      counts[current]++
      if (isListed) expected++
    }
    this.#set(expectedGauge, expected)
    for (const each of peerStates) this.#set(peersGauge, counts[each], { state: each })
  }

  readonly #count = (total: number, event: string): void => {
    const before = this.#reported.get(event) ?? 0
    if (total === before) return
    this.#reported.set(event, total)
    this.add(event, total - before)
  }

  /** Sets a gauge if its value has changed, which is rare: this is called at each tick of the detector. */
  #set(metric: Gauge, value: number, more?: { readonly state: string }): void {
    const key = more?.state ?? metric
    if (this.#values.get(key) === value) return
    this.#values.set(key, value)
    metric.set(this.#context, value, { ...this.#attributes, ...more })
  }
}
