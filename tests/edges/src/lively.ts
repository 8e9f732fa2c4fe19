/** Values that change while they are read, so that only one reading in the right order gives what `JSON.stringify` writes. */

/** Makes a value, and the same one again for the same seed. Without `hasToJson`, it consists of plain objects and arrays, with getters. */
export const lively = (seed: number, hasToJson: boolean): object => {
  let state = Math.imul(seed, 0x9e_37_79_b9)
  const pick = <T>(choices: ReadonlyArray<T>): T => {
    state = (Math.imul(state, 1_664_525) + 1_013_904_223) >>> 0
    return choices[Math.floor((state / 2 ** 32) * choices.length)] as T
  }
  let reads = 0
  const reused = { reads }
  const reuse = () => Object.assign(reused, { reads: ++reads })
  const withGetter = <T extends object>(holder: T, key: PropertyKey, get: () => unknown): T =>
    Object.defineProperty(holder, key, { enumerable: true, get })
  const make = (depth: number): unknown => {
    const inner = () => (depth === 0 ? pick([1.5, 'é"\n', true, null]) : make(depth - 1))
    const queue = Array.from({ length: pick([0, 1, 2]) }, inner)
    const plain = [
      () => queue,
      () => ({ first: inner(), reused, last: inner() }),
      () => withGetter({ queue }, "reads", () => ++reads),
      () => withGetter({}, "items", () => queue.splice(0)),
      () => withGetter(withGetter({}, "left", reuse), "right", reuse),
      () => withGetter([inner()], 1, reuse),
      () => new Proxy({ reads }, { get: (_, key) => (key === "reads" ? ++reads : undefined) })
    ]
    const converted = [
      () => [{ toJSON: reuse }, { toJSON: reuse }],
      () => ({ toJSON: (key: string) => [key, ++reads, queue.splice(0)] }),
      () => ({ toJSON: () => ({ toJSON: reuse, reads }) }),
      () => ({ gone: { toJSON: () => void reads++ }, kept: Object.assign(() => {}, { toJSON: reuse }) }),
      () => [new Date(reads), Object(reads)]
    ]
    return pick(hasToJson ? [...plain, ...converted] : plain)()
  }
  return { one: make(2), other: make(1) }
}
