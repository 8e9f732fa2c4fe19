/** The types for caches, which keep values in each process until any node changes them. */

/** The options for `cache()`. The limits only apply to your own node. */
export interface CacheOptions<T, Key extends string = string> {
  /**
   * Reads the value of a key from your primary database. Its result is shared, so it runs outside the reader's
   * `AsyncLocalStorage`.
   */
  readonly lookup: (key: Key) => T | PromiseLike<T>
  /**
   * The maximum number of values that your node keeps. Beyond that, it forgets those that it has gone longest without
   * reading. Default: 10000.
   */
  readonly capacity?: number | undefined
  /**
   * How long a value is kept after its lookup, as a number of milliseconds or a string such as `"5 minutes"`. This limits the
   * damage of a change that your node doesn't hear of. Default: 1 minute.
   */
  readonly maxAge?: string | number | undefined
}

/**
 * The part of a named cache that is on your node. Its keys are strings, and any other key is rejected with `OptionInvalid`. The
 * comment of the `ClusterCache` module in `@gc/cache` has the guarantees and their limits.
 */
export interface Cache<T, Key extends string = string> {
  /** The name of the cache. */
  readonly name: string
  /**
   * Returns the cached value of a key, or looks it up. Concurrent reads share one lookup. If that throws, they all reject with its
   * error, which isn't cached. All readers get the same value, so don't modify it. Once your node has begun to leave, nothing is
   * cached any more.
   */
  get(key: Key): Promise<T>
  /**
   * Runs a write, and then invalidates the key on every node, even if the write throws or is aborted. It returns the write's result.
   * If you use a transaction, commit it inside the write. After your node has left, this rejects with `Left` instead of writing.
   */
  change<R>(key: Key, write: () => R | PromiseLike<R>): Promise<R>
  /**
   * Makes every node forget a key, after a write that has already committed. It doesn't wait for the other nodes. Rejects with
   * `Left` after your node has left.
   */
  invalidate(key: Key): Promise<void>
  /** Makes every node forget all keys of this cache. Otherwise, it behaves like `invalidate()`. */
  invalidateAll(): Promise<void>
}
