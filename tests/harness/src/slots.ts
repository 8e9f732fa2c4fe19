/** Slots: the addresses of nodes, and the network namespaces that their processes run in. */
import { freePorts } from "./ports.ts"
import * as Effect from "effect/Effect"
import * as Schema from "effect/Schema"

/** A place for one node at a time. A restarted node returns to its slot. */
export interface Slot {
  readonly name: string
  readonly host: string
  readonly port: number
  /** Whether the node listens at all addresses of the machine. Default: only at `host`. */
  readonly everywhere?: true
  /** The prefix of the command that starts the node: `ip netns exec …`. */
  readonly prefix: ReadonlyArray<string>
}

/** A slot as an entry of a static list. */
export const peerOf = ({ host, name, port }: Slot): string => `${name.split("@", 1)[0]}@${host}:${port}`

/** A failure that ends a scenario. */
export class HarnessError extends Schema.TaggedError<HarnessError>("@gc/harness/HarnessError")("HarnessError", {
  what: Schema.String
}) {
  override get message(): string {
    return this.what
  }
}

/** Makes slots on loopback, with fixed ports. */
export const loopbackSlots = (count: number, prefix: ReadonlyArray<string> = []): Effect.Effect<ReadonlyArray<Slot>> =>
  Effect.map(
    Effect.promise(() => freePorts(count)),
    (ports) => ports.map((port, index) => ({ name: `n${index + 1}@127.0.0.1`, host: "127.0.0.1", port, prefix }))
  )
