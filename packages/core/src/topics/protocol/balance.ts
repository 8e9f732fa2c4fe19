/**
 * Whether a peer's filters save more frames than they cost (GC/1 section 13.3). Only the publisher can tell, because the peer never
 * sees what it is spared. The accounts of all groups together, and of each one, start with a small allowance.
 */
import { groupCount } from "./filters.ts"

/** The frames that filters may cost before they have saved any, and the most that they can put by. */
const whole = { allowance: 8, most: 1_024 }
const each = { allowance: 1.5, most: 16 }

export class Balance {
  #total = whole.allowance
  readonly #groups = new Float32Array(groupCount).fill(each.allowance)

  /** Adds frames that a group's filter has saved, or with a negative number, that it has cost. */
  add(group: number, frames: number): void {
    this.addToTotal(frames)
    this.#groups[group] = Math.min(each.most, (this.#groups[group] as number) + frames)
  }

  addToTotal(frames: number): void {
    this.#total = Math.min(whole.most, this.#total + frames)
  }

  /** Whether the filters together have used up their allowance. All accounts then start again. */
  takeTotalDeficit(): boolean {
    if (this.#total >= 0) return false
    this.#total = whole.allowance
    this.#groups.fill(each.allowance)
    return true
  }

  /** The same for one group. */
  takeDeficit(group: number): boolean {
    if ((this.#groups[group] as number) >= 0) return false
    this.#groups[group] = each.allowance
    return true
  }
}
