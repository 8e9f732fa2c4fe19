/** The result that ends a loop. */
export const done = { done: true, value: undefined } as const

/** The prototype of all async iterators, with their standard methods. */
const asyncIterators = Object.getPrototypeOf(Object.getPrototypeOf(async function* () {}).prototype) as object

/** Returns an iterator with these steps. Unlike that of a generator, its `return` doesn't wait for a pending `next`. */
export const asyncIteratorOf = <T>(
  steps: Required<Pick<AsyncIterator<T, undefined>, "next" | "return">>
): AsyncIterableIterator<T, undefined> =>
  Object.assign(Object.create(asyncIterators) as AsyncIterableIterator<T, undefined>, steps)
