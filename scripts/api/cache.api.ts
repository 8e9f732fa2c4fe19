// The API of @gc/cache. Made by "npm run generate"; a change of it needs a changeset.

// ---- @gc/cache: ClusterCache
import type { ChannelError } from "@gc/core/ChannelError";
import type { Cluster, OptionInvalid } from "@gc/core/Cluster";
import type * as Context from "effect/Context";
import type * as Duration from "effect/Duration";
import type * as Effect from "effect/Effect";
import type * as Layer from "effect/Layer";
import type * as Scope from "effect/Scope";
export type Keys<Key extends string = string> = Key | {
    readonly prefix: string;
} | ReadonlyArray<Key | {
    readonly prefix: string;
}>;
export interface ClusterCache<Key extends string, A, E = never> {
    readonly name: string;
    readonly get: (key: Key) => Effect.Effect<A, E>;
    readonly change: <X, E2, R>(keys: Keys<Key>, write: Effect.Effect<X, E2, R>) => Effect.Effect<X, E2 | ChannelError, R>;
    readonly invalidate: (keys: Keys<Key>) => Effect.Effect<void, ChannelError>;
    readonly invalidateAll: Effect.Effect<void, ChannelError>;
}
export interface Limits {
    readonly capacity?: number | undefined;
    readonly maxAge?: Duration.Input | undefined;
}
export interface Options<Key extends string, A, E, R> extends Limits {
    readonly lookup: (key: Key) => Effect.Effect<A, E, R>;
}
export declare const make: <A, E = never, R = never, Key extends string = string>(name: string, options: Options<Key, A, E, R>) => Effect.Effect<ClusterCache<Key, A, E>, ChannelError | OptionInvalid, Cluster | Scope.Scope | R>;
export interface ServiceClass<Self, Id extends string, Key extends string, A, E, R> extends Context.ServiceClass<Self, Id, ClusterCache<Key, A, E>> {
    readonly layer: Layer.Layer<Self, ChannelError | OptionInvalid, Cluster | Exclude<R, Scope.Scope>>;
}
export declare const Service: <Self>() => <const Id extends string, A, E = never, R = never, Key extends string = string>(id: Id, options: {
    readonly name: string;
} & Options<Key, A, E, R>) => ServiceClass<Self, Id, Key, A, E, R>;

// ---- @gc/cache: index
export * from "./ClusterCache.ts";
