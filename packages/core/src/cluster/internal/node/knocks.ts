import * as Cause from "effect/Cause"
import * as Address from "../../../nodes/Address.ts"
import type { KnockResult, Output } from "../../../protocol/node/base/inputsAndOutputs.ts"
import { limits } from "../../../protocol/node/base/limits.ts"
import { ConnectTimeout, Refused } from "../../../errors/TransportError.ts"
import { dialFailed } from "../diagnosis/steps.ts"
import { dialFailure } from "../handshake/dialContext.ts"
import type { Engine } from "./engine.ts"

type DialOutput = Extract<Output, { readonly _tag: "Dial" }>

/**
 * Runs a node's TCP probes ("knocks"), which connect to an address and close again without sending data. The failure
 * detector uses them, and so do redials (GC/1 section 5.10).
 */
export class Knocks {
  readonly #engine: Engine
  /** The function that cancels each TCP probe in progress, keyed by the number of its dial or by its `Knock` output. */
  readonly #cancels = new Map<number | Output, () => void>()
  #isClosed = false

  constructor(engine: Engine) {
    this.#engine = engine
  }

  /** Sends a TCP probe for the failure detector, and passes the result to the protocol. */
  knock(output: Extract<Output, { readonly _tag: "Knock" }>): void {
    this.#start(output, output.address, limits.knockTimeout, (result) =>
      this.#engine.dispatch({ _tag: "Knocked", link: output.link, result })
    )
  }

  /**
   * Calls `dial`, after a TCP probe if the protocol asks for one. If the port refuses the probe, the dial fails without
   * the cost of TLS, a fiber and an error object.
   */
  beforeDial(output: DialOutput, dial: () => void): void {
    const { address, answerWithin, knocksFirst } = output
    if (!knocksFirst || address === undefined) return dial()
    const onResult = (result: KnockResult): void => {
      const isUnreachable = result === "unanswered" && answerWithin !== undefined
      if (result !== "refused" && !isUnreachable) return dial()
      const engine = this.#engine
      engine.noteFailure(output.dial, () => {
        const reason = isUnreachable ? new ConnectTimeout({ millis: answerWithin }) : new Refused({})
        const cause = Cause.fail(dialFailure(engine.dialContext, output, reason))
        return dialFailed(engine.parts.security.mode, Address.parseUnsafe(address).protocol, cause).at(-1)
      })
      engine.dispatch({
        _tag: "DialFailed",
        dial: output.dial,
        failure: isUnreachable ? "failed" : "refused",
        isUnreachable
      })
    }
    this.#start(output.dial, address, limits.redialKnockTimeout, (result) => {
      if (result === "unanswered" && answerWithin !== undefined)
        this.#start(output.dial, address, answerWithin, onResult)
      else onResult(result)
    })
  }

  /** Cancels the TCP probe that precedes a dial, and returns whether there was one. */
  cancel(dial: number): boolean {
    this.#cancels.get(dial)?.()
    return this.#cancels.delete(dial)
  }

  /** Cancels all TCP probes in progress, and prevents new ones. */
  close(): void {
    this.#isClosed = true
    for (const cancel of this.#cancels.values()) cancel()
    this.#cancels.clear()
  }

  #start(key: number | Output, address: string, timeout: number, onResult: (result: KnockResult) => void): void {
    const { knock } = this.#engine.parts.transport.dial
    if (knock === undefined || this.#isClosed) return onResult("failed")
    let isOver = false
    const cancel = knock(Address.parseUnsafe(address), timeout, (result) => {
      isOver = true
      this.#cancels.delete(key)
      onResult(result)
    })
    if (!isOver) this.#cancels.set(key, cancel)
  }
}
