/** The types for caches, which keep values in each process until any node changes them. */

/** The options for `cache()`. The limits only apply to your own node. */
export interface CacheOptions<T, Key extends string = string> {
  /**
   * Reads the value of a key from your primary database. Its result is shared, so it runs outside the reader's
   * `AsyncLocalStorage`. The signal aborts when the result is no longer needed, because the lookup has timed out or a later one
   * has overtaken it.
   */
  readonly lookup: (key: Key, context: { readonly signal: AbortSignal }) => T | PromiseLike<T>
  /**
   * The maximum number of values that your node keeps. Beyond that, it forgets those that it has gone longest without
   * reading. Default: 10000.
   */
  readonly capacity?: number | undefined
  /**
   * How long a value is kept after its lookup, as a number of milliseconds or a string such as `"5 minutes"`. This limits the
   * damage of a write that doesn't tell the cache. Default: 1 minute.
   */
  readonly maxAge?: string | number | undefined
}

/** The keys that a write affects: one key, all keys with a prefix such as `{ prefix: "tenant-7/" }`, or a list of keys and prefixes. */
export type CacheKeys<Key extends string = string> =
  | Key
  | { readonly prefix: string }
  | ReadonlyArray<Key | { readonly prefix: string }>

/**
 * The part of a named cache that is on your node. Its keys are strings, and any other key is rejected with `OptionInvalid`.
 *
 * Once a write has returned, no member answers a later read with the old value. The exceptions are a write that doesn't tell the cache,
 * and a split in which the writer, and every member that it reaches, has lost a reader that kept running.
 */
export interface Cache<T, Key extends string = string> {
  /** The name of the cache. */
  readonly name: string
  /**
   * Returns the cached value of a key, or looks it up. Concurrent reads share one lookup. If that throws, they all reject with its
   * error, which isn't cached. Each read returns its own copy of the plain objects, arrays and dates in the value, and of a result of `pg`,
   * unless the lookup has frozen them at every depth. Once your node has left, nothing is cached any more.
   */
  get(key: Key): Promise<T>
  /**
   * Runs a write, and then waits until every node has forgotten the keys, even if the write throws. It returns the write's result. A
   * member that doesn't answer delays it by at most 11 seconds with the default detector. If you use a transaction, commit it inside the
   * write, or the old value can be served for up to 5 seconds more.
   * After your node has left, this rejects with `Left` instead of writing.
   */
  change<R>(keys: CacheKeys<Key>, write: () => R | PromiseLike<R>): Promise<R>
  /** Makes every node forget keys after a write that has already committed. Unlike `change()`, it makes the others clear their caches when your node leaves. */
  invalidate(keys: CacheKeys<Key>): Promise<void>
  /** Makes every node forget all keys of this cache. Otherwise, it behaves like `invalidate()`. */
  invalidateAll(): Promise<void>
}
