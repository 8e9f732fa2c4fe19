import type { Format } from "../protocol/format.ts"
import { remember } from "../../protocol/node/base/emit.ts"
import { limits } from "../../protocol/node/base/limits.ts"
import { Callee, type Outcomes } from "./callee.ts"
import type { Port } from "./port.ts"

/** The outgoing calls that use one frame format, grouped by member. Servers of release 0.0.2 need their own route. */
export class Route {
  readonly port: Port
  readonly callees = new Map<string, Callee>()
  readonly #format: Format
  readonly #outcomes: Outcomes
  /**
   * The last request number that was sent to each member that is now down. Numbering continues from there if the member
   * comes back, because it would ignore lower numbers.
   */
  readonly #lastNumbers = new Map<string, number>()

  constructor(format: Format, port: Port, outcomes: Outcomes) {
    this.port = port
    this.#format = format
    this.#outcomes = outcomes
    port.listen((from, frame) => {
      const callee = this.callees.get(from)
      if (callee !== undefined) return format.read(frame, callee)
    })
  }

  calleeOf(node: string): Callee {
    let callee = this.callees.get(node)
    if (callee === undefined) {
      callee = new Callee(node, this.#lastNumbers.get(node) ?? 0, this.#format, this.port, this.#outcomes)
      this.callees.set(node, callee)
    }
    return callee
  }

  /**
   * Sends a query to a member that has come back after we called it, so that it cancels the calls that we have failed.
   */
  resume(node: string): void {
    if (this.#lastNumbers.has(node)) this.calleeOf(node).query()
  }

  /** Ends the calls to a member that is gone. */
  end(node: string, reason: "down" | "left"): void {
    const callee = this.callees.get(node)
    if (callee === undefined) return
    remember(this.#lastNumbers, node, callee.last, limits.targets)
    callee.end(reason)
    this.callees.delete(node)
  }
}
