/** The types for registries, which call whichever node holds a key. */
import type { TypedSchema } from "./Procedure.ts"

/** The options for `registry()`. The schemas work like those of a procedure. */
export interface RegistryOptions<I extends TypedSchema = TypedSchema, O extends TypedSchema = TypedSchema> {
  /** The schema of a call's input, which the holder checks. Default: any JSON value. */
  readonly input?: I | undefined
  /** The schema of an answer, which both sides check. Default: any JSON value. */
  readonly output?: O | undefined
}

/** What the handler of a key knows about its call. */
export interface RegistryContext {
  /** The unique ID of the call, which stays the same if the call is repeated. It consists of letters, digits and `-`. */
  readonly id: string
  /** The name of the member that made the call. */
  readonly from: string
  /** Aborts when the caller stops waiting for the answer, or when the hold ends. */
  readonly signal: AbortSignal
}

/** A key that your node holds. */
export interface Hold extends Disposable {
  /**
   * Aborts when the hold has ended, for whatever reason. Its `reason` has the code `Replaced` if a newer hold has taken over, and
   * `Left` if your node is leaving. It never aborts before `hold()` has returned.
   */
  readonly signal: AbortSignal
  /** Ends the hold, and cancels the calls that are running on it. It has no effect on a newer hold of the same key. */
  end(): void
}

/** The options for `hold()`. */
export interface HoldOptions {
  /** Ends the hold when it aborts. Default: none. */
  readonly signal?: AbortSignal | undefined
}

/** The options for a call to a key. */
export interface RegistryCallOptions {
  /**
   * How long to wait for a holder and its answer, as a number of milliseconds or a string such as `"10 seconds"`. Default: 30
   * seconds.
   */
  readonly timeout?: string | number | undefined
  /**
   * Whether it is safe for the call to run more than once. If so, and its hold ends or its answer is lost, gc repeats it up to
   * twice with the same ID, but only once after a holder has gone down. Default: `false`.
   */
  readonly repeatable?: boolean | undefined
  /** Lets you cancel the call. When the signal aborts, the promise rejects with its reason. Default: none. */
  readonly signal?: AbortSignal | undefined
}

/**
 * The keys of all members that have opened a registry with this name. A key is a string of 1 to 256 characters, and any other is
 * rejected with `OptionInvalid`. Callers send an `In` and get an `Out`, while a handler gets a `Received` and returns a `Returned`.
 * [The guide](https://github.com/gc-cluster/gc/blob/main/docs/guides/registry.md) explains the guarantees.
 */
export interface Registry<In = unknown, Out = unknown, Received = In, Returned = Out> {
  /** The name of the registry. */
  readonly name: string
  /**
   * Holds a key until you end the hold or a newer one takes over, and answers its calls with the handler. Throws `RegistryFull` if
   * your node has no room for the key. If your node is leaving or has left, the hold ends immediately.
   */
  hold(
    key: string,
    handler: (input: Received, context: RegistryContext) => Returned | PromiseLike<Returned>,
    options?: HoldOptions
  ): Hold
  /**
   * Calls the holder of a key, and waits for one if there is none. It rejects with what the handler has thrown, or with a
   * `CallError`. Its code is `notHeld` if nobody holds the key when the time is up, and `stopped` if the hold ended during the call.
   */
  call(key: string, input: In, options?: RegistryCallOptions): Promise<Out>
  /** Returns the name of the node that holds a key as far as your node knows, or `undefined` if there is none. */
  holderOf(key: string): string | undefined
}
