import * as Result from "effect/Result"
import { HostUnknown, TransportError } from "../../../errors/TransportError.ts"
import * as Address from "../../../nodes/Address.ts"
import { lookupQueue, lookupStatus } from "../../../os/internal/lookUpHost.ts"
import { hostOf } from "../../../protocol/wire/names.ts"
import type { AddressOrName } from "./dialContext.ts"

/** The code of `HostUnknown` for a name that hasn't had its turn yet. It says nothing about the name or the name server. */
export const stillQueued = "its lookup is still waiting behind those of other names"

/** Tells whether a dial may have failed because of the lookup of its host name. Create it when the dial begins. */
export class DialLookups {
  readonly #host: string
  /** The resolver takes real time, even under a test's virtual clock. */
  readonly #since = performance.now()

  constructor({ address, name = "" }: AddressOrName) {
    this.#host = address === undefined ? hostOf(name) : (Result.getOrUndefined(Address.parse(address))?.host ?? "")
  }

  /** Whether the dial got an answer for its name that may be out of date. A failure then says nothing about the peer. */
  get isStale(): boolean {
    return lookupQueue().wasStaleSince(this.#host, this.#since)
  }

  /** Replaces a timeout with `HostUnknown` if the dial has never had an address to connect to. */
  explain<E>(error: E): E | TransportError {
    if (!(error instanceof TransportError)) return error
    const { address, reason, transport } = error
    const isSilent = reason._tag === "ConnectTimeout" && reason.taken !== true
    if (!isSilent || !lookupQueue().isUnansweredSince(this.#host, this.#since)) return error
    const code = lookupStatus(this.#host) === "queued" ? stillQueued : `no answer from DNS within ${reason.millis} ms`
    return new TransportError({ transport, address, reason: new HostUnknown({ code }) })
  }
}
