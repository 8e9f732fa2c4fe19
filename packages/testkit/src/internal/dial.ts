import * as Effect from "effect/Effect"
import * as Address from "@gc/core/Address"
import * as Transport from "@gc/core/Transport"
import { Endpoint } from "./endpoint.ts"
import type { MemoryListener } from "./memoryListener.ts"
import { freePort } from "./ports.ts"
import type { Machine, Simulation } from "./simulation.ts"

/** Linux repeats a SYN after 1 s, then 2, 4, and so on, six times (`tcp_syn_retries`), and gives up after 127 s. */
const firstRetryDelay = 1000
const maxRetries = 6
const timeout = firstRetryDelay * (2 ** (maxRetries + 1) - 1)

type Outcome = Effect.Effect<Transport.Connection, Transport.TransportReason>

/** An attempt to connect, with TCP's three-way handshake. Lost packets are sent again, and a closed port refuses. */
export class Dial {
  readonly #simulation: Simulation
  readonly #machine: Machine
  readonly #address: Address.Address
  #endpoint: Endpoint | undefined
  #outcome: Outcome | undefined
  #resume: ((outcome: Outcome) => void) | undefined
  #closed = false

  constructor(simulation: Simulation, machine: Machine, address: Address.Address) {
    this.#simulation = simulation
    this.#machine = machine
    this.#address = address
  }

  readonly connected: Outcome = Effect.callback((resume) => {
    this.#resume = resume
    this.#machine.dials.add(this)
    this.#record("dialing")
    if (!this.#machine.up) return this.fail(new Transport.Unreachable({ code: "ENETDOWN" }))
    if (!this.#simulation.isKnown(this.#address.host)) {
      return this.fail(new Transport.HostUnknown({ code: "ENOTFOUND" }))
    }
    this.#try(0)
  })

  fail(reason: Transport.TransportReason): void {
    if (reason._tag === "Refused") this.#record("refused")
    this.#settle(Effect.fail(reason))
  }

  /**
   * Hands the result to the dialling fiber, unless its machine is paused. It is called again when
   * the machine resumes.
   */
  wake(): void {
    const outcome = this.#outcome
    if (outcome === undefined || this.#machine.paused || this.#closed) return
    this.#machine.dials.delete(this)
    this.#simulation.timeline.soon(() => this.#resume?.(outcome))
  }

  close(): void {
    if (this.#closed) return
    this.#closed = true
    this.#machine.dials.delete(this)
    this.#endpoint?.close()
  }

  get #isPending(): boolean {
    return !this.#closed && this.#outcome === undefined
  }

  #settle(outcome: Outcome): void {
    if (!this.#isPending) return
    this.#outcome = outcome
    this.wake()
  }

  #try(retries: number): void {
    if (!this.#isPending) return
    if (retries > maxRetries) return this.fail(new Transport.ConnectTimeout({ millis: timeout }))
    const { timeline } = this.#simulation
    timeline.plan(timeline.now() + firstRetryDelay * 2 ** retries, () => this.#try(retries + 1))
    this.#transmit(this.#machine.name, this.#address.host, () => this.#onSyn())
  }

  /** Sends a packet, unless it is lost. */
  #transmit(from: string, to: string, onArrival: () => void): boolean {
    const { paths, timeline } = this.#simulation
    const path = paths.get(from, to)
    if (!path.isOpen() || path.lost(1) > 0) return false
    timeline.plan(timeline.now() + path.delay(), onArrival)
    return true
  }

  /** Handles the SYN at the listener. */
  #onSyn(): void {
    const { host, port } = this.#address
    const listener = this.#simulation.machine(host).listeners.get(port)
    const reply = listener === undefined ? () => this.fail(new Transport.Refused({})) : () => this.#onSynAck(listener)
    if (listener?.isFull !== true) this.#transmit(host, this.#machine.name, reply)
  }

  /** Handles the SYN-ACK: this end is connected. The peer follows when it receives the ACK. */
  #onSynAck(listener: MemoryListener): void {
    if (!this.#isPending) return
    if (listener.isEnded) return this.fail(new Transport.Refused({}))
    const { host } = this.#address
    const here = Address.format(Address.make("memory", this.#machine.name, freePort(this.#machine)))
    const there = Address.format(this.#address)
    const endpoint = new Endpoint(this.#simulation, this.#machine, host, here, there)
    const accepted = new Endpoint(this.#simulation, listener.machine, this.#machine.name, there, here)
    endpoint.join(accepted)
    this.#endpoint = endpoint
    this.#record("connected")
    this.#acknowledge(listener, accepted, 0)
    this.#settle(Effect.succeed(endpoint.connection))
  }

  #acknowledge(listener: MemoryListener, accepted: Endpoint, retries: number): void {
    if (this.#transmit(this.#machine.name, this.#address.host, () => listener.offer(accepted))) return
    if (retries >= maxRetries) return accepted.abandon()
    const { timeline } = this.#simulation
    timeline.plan(timeline.now() + firstRetryDelay * 2 ** retries, () =>
      this.#acknowledge(listener, accepted, retries + 1)
    )
  }

  #record(event: "dialing" | "refused" | "connected"): void {
    this.#simulation.record({ event, from: this.#machine.name, to: Address.format(this.#address), bytes: 0 })
  }
}
