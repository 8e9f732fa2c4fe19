import * as Address from "@gc/core/Address"
import type { Service } from "@gc/core/Cluster"
import * as NodeName from "@gc/core/NodeName"
import * as Peer from "@gc/core/Peer"
import { becomeReady, isReady, tryFirstPeers } from "@gc/core/unstable/Node"
import { withoutContext } from "@gc/core/unstable/Safeguards"
import type * as Duration from "effect/Duration"
import * as Effect from "effect/Effect"
import * as Fiber from "effect/Fiber"
import * as Result from "effect/Result"
import { setMaxListeners } from "node:events"
import type { Diagnosis, OpenTelemetry, PeerStatus, Sample } from "../Insight.ts"
import { observe, samplesOf, toPrometheusText } from "./metrics.ts"
import { invalidString } from "./options.ts"
import type { Runner } from "./runner.ts"

export interface InsightOptions {
  readonly openTelemetry?: OpenTelemetry | undefined
  /** How long `join` waits for the peers from the first discovery lookups to become members. */
  readonly settle?: Duration.Duration | undefined
}

const peerOf = (text: unknown): Peer.Peer => {
  if (typeof text === "string") {
    const address = Address.parse(text)
    const name = NodeName.parse(text)
    if (Result.isSuccess(address)) return Peer.fromAddress(address.success)
    if (Result.isSuccess(name)) return { name: name.success }
  }
  const expected = 'a node name such as "web@10.0.0.7", or an address such as "tls://10.0.0.7:4370"'
  throw invalidString("the peer to diagnose", text, expected)
}

/** What an app can find out about its node: readiness, metrics, peers and diagnoses. */
export class ClusterInsight {
  readonly #cluster: Service
  readonly #runner: Runner
  readonly #trying: Fiber.Fiber<void>
  readonly #becomingReady: Fiber.Fiber<void>
  readonly #draining = new AbortController()
  readonly #beforeDraining = new AbortController()

  constructor(cluster: Service, runner: Runner, { openTelemetry, settle }: InsightOptions) {
    this.#cluster = cluster
    this.#runner = runner
    this.#trying = runner.fork(tryFirstPeers(cluster, settle))
    runner.own(this.#trying)
    this.#becomingReady = runner.fork(becomeReady(cluster, this.firstPeersTried))
    runner.own(this.#becomingReady)
    // Every open stream of the app may listen.
    setMaxListeners(0, this.draining, this.beforeDraining)
    runner.lifetime.onEnd(cluster.unstableInternals().shutdown.onStopping(() => this.beginDraining()))
    if (openTelemetry) runner.lifetime.onEnd(observe(openTelemetry, () => samplesOf(runner.context, cluster.self)))
  }

  get isReady(): boolean {
    return !this.draining.aborted && isReady(this.#cluster, this.#becomingReady)
  }

  get draining(): AbortSignal {
    return this.#draining.signal
  }

  /** Aborts just before `draining`, for what has to precede the app's own listeners. */
  get beforeDraining(): AbortSignal {
    return this.#beforeDraining.signal
  }

  beginDraining(): void {
    this.#beforeDraining.abort()
    withoutContext(() => this.#draining.abort(new DOMException("this node is shutting down", "AbortError")))
  }

  /**
   * Waits until the node has tried to connect to every peer that its first discovery lookups found.
   */
  get firstPeersTried(): Effect.Effect<void> {
    return Effect.asVoid(Fiber.await(this.#trying))
  }

  metrics(format: unknown): string | ReadonlyArray<Sample> {
    const samples = samplesOf(this.#runner.context, this.#cluster.self)
    return format === "json" ? samples : toPrometheusText(samples)
  }

  peers(): ReadonlyArray<PeerStatus> {
    return this.#runner
      .runSync(this.#cluster.peers)
      .map(({ addresses, failure, heldBecause, name, sources, state }) => ({
        ...(name !== undefined && { name }),
        addresses: addresses.map(Address.format),
        sources,
        state,
        ...(heldBecause !== undefined && { heldBecause }),
        ...(failure && { failure: { reason: failure.reason, detail: failure.detail, remedy: failure.remedy } })
      }))
  }

  async diagnose(peer: string): Promise<Diagnosis> {
    const given = peerOf(peer)
    // Prefer an address that this node knows for the peer. With only a name, the diagnosis would
    // try the default port.
    const known = this.#runner
      .runSync(this.#cluster.peers)
      .find(({ name }) => name !== undefined && name === given.name)
    const address = known?.failure?.address ?? known?.addresses[0]
    const { ok, steps } = await this.#runner.run(
      this.#cluster.diagnose(address === undefined ? given : { ...given, address })
    )
    return { ok, steps }
  }
}
