/** Makes random choices. The same seed gives the same choices. */
export class Dice {
  #state: number

  constructor(seed: number) {
    this.#state = Math.imul(seed, 0x9e3779b1)
  }

  below(count: number): number {
    this.#state = (Math.imul(this.#state, 1_664_525) + 1_013_904_223) | 0
    return (Math.imul(this.#state ^ (this.#state >>> 15), 0x85ebca6b) >>> 8) % count
  }

  pick<const A>(list: ReadonlyArray<A>): A {
    return list[this.below(list.length)] as A
  }

  some<A>(min: number, max: number, make: (index: number) => A): ReadonlyArray<A> {
    return Array.from({ length: min + this.below(max - min + 1) }, (_, index) => make(index))
  }

  shuffled<A>(list: ReadonlyArray<A>): ReadonlyArray<A> {
    const result: Array<A> = []
    for (const each of list) result.splice(this.below(result.length + 1), 0, each)
    return result
  }
}
