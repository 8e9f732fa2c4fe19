/** The types for channels and presences whose schema accepts other values than it produces, as one with a default does. */
import type { Channel, SendOptions } from "./Cluster.ts"
import type { Group, Presence, Publication } from "./Presence.ts"

/** The type that a value has after it has travelled as JSON. */
type AfterJson<T> = T extends { toJSON(): infer Json }
  ? Json
  : T extends string | number | boolean
    ? T
    : T extends object
      ? { [Key in keyof T]: AfterJson<T[Key]> }
      : T

/**
 * `Out` if JSON turns it into `In`, and otherwise `never`. Nothing can be assigned to a condition whose types are still
 * generic, but such an index counts as `string`. A function that is generic in its schema can therefore send `Out`.
 */
type OutputIfAccepted<In, Out> = {
  [accepted: string]: Out
  rejected: never
}[[AfterJson<Out>] extends [In] ? string : "rejected"]

/** What you can send through a schema from `In` to `Out`: its input, and its output if JSON turns that back into input. */
export type Accepted<In, Out> = unknown extends In ? Out : In | OutputIfAccepted<In, Out>

/**
 * A channel on which you send values of the type `In`, and receive values of the type `Out`.
 *
 * The first signature of each method can't be called. It lets you pass the channel wherever a `Channel<Out>` is
 * expected.
 */
export interface TransformingChannel<In, Out> extends Channel<Out> {
  send(this: never, node: string, message: Out, options?: SendOptions): Promise<void>
  send(node: string, message: In, options?: SendOptions): Promise<void>
  broadcast(this: never, message: Out, options?: SendOptions): Promise<ReadonlyArray<string>>
  broadcast(message: In, options?: SendOptions): Promise<ReadonlyArray<string>>
}

/**
 * A presence in which you publish values of the type `In`, and read values of the type `Out`.
 *
 * The first signature of `publish()` can't be called. It lets you pass the presence wherever a `Presence<Out>` is
 * expected.
 */
export interface TransformingPresence<In, Out> extends Presence<Out> {
  publish(this: never, key: string, value?: Out): Publication<Out>
  publish(key: string, value?: In): Publication<In>
  group(name: string): TransformingGroup<In, Out>
}

/**
 * A group of a {@link TransformingPresence}.
 *
 * @since 0.5.0
 */
export interface TransformingGroup<In, Out> extends Group<Out> {
  publish(this: never, key: string, value?: Out): Publication<Out>
  publish(key: string, value?: In): Publication<In>
}
