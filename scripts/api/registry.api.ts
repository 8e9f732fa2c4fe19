// The API of @gc/registry. Made by "npm run generate"; a change of it needs a changeset.

// ---- @gc/registry: Registry
import type { ChannelError } from "@gc/core/ChannelError";
import type { Cluster, OptionInvalid } from "@gc/core/Cluster";
import type { NodeName } from "@gc/core/NodeName";
import type * as Context from "effect/Context";
import type * as Duration from "effect/Duration";
import * as Effect from "effect/Effect";
import * as Layer from "effect/Layer";
import type * as Option from "effect/Option";
import type * as Schema from "effect/Schema";
import type * as Scope from "effect/Scope";
import type * as Stream from "effect/Stream";
import type { RegistryError } from "./RegistryError.ts";
export * from "./RegistryError.ts";
export interface CallContext {
    readonly id: string;
    readonly from: string;
}
export interface Hold {
    readonly ended: Effect.Effect<"released" | "replaced" | "closed">;
    readonly close: Effect.Effect<void>;
}
export interface HoldOptions {
    readonly keepOnShutdown?: boolean | undefined;
}
export interface KeyContext {
    readonly close: Effect.Effect<void>;
}
export type StopReason = "idle" | "closed" | "shutdown" | "replaced";
export interface Started<In = unknown, Out = unknown, E = never, Item = unknown, RHandle = never, RStop = never> {
    readonly handle: (input: In, context: CallContext) => Effect.Effect<Out, E, RHandle> | Stream.Stream<Item, E, RHandle>;
    readonly stop: (reason: StopReason) => Effect.Effect<unknown, unknown, RStop>;
}
export type Start<In = unknown, Out = unknown, E = never, Item = unknown, RStart = never, RHandle = never, RStop = never> = (key: string, context: KeyContext) => Effect.Effect<Started<In, Out, E, Item, RHandle, RStop>, E, RStart>;
export interface ServeOptions {
    readonly concurrency?: number | undefined;
    readonly idleTimeout?: Duration.Input | undefined;
    readonly stopTimeout?: Duration.Input | undefined;
}
export interface CallOptions {
    readonly timeout?: Duration.Input | undefined;
    readonly repeatable?: boolean | undefined;
    readonly wait?: boolean | undefined;
}
export interface Registry<In = unknown, Out = unknown, E = never, Item = unknown> {
    readonly name: string;
    readonly hold: <R = never>(key: string, handler: (input: In, context: CallContext) => Effect.Effect<Out, E, R> | Stream.Stream<Item, E, R>, options?: HoldOptions) => Effect.Effect<Hold, RegistryError, Scope.Scope | R>;
    readonly serve: <RStart = never, RHandle = never, RStop = never>(start: Start<In, Out, E, Item, RStart, RHandle, RStop>, options?: ServeOptions) => Effect.Effect<void, ChannelError | OptionInvalid, Scope.Scope | RStart | RHandle | RStop>;
    readonly call: (key: string, input: In, options?: CallOptions) => Effect.Effect<Out, E | RegistryError>;
    readonly stream: (key: string, input: In, options?: CallOptions) => Stream.Stream<Item, E | RegistryError>;
    readonly holderOf: (key: string) => Effect.Effect<Option.Option<NodeName>, RegistryError>;
}
export interface Options<In, Out, E, Item = unknown> {
    readonly input?: Schema.Codec<In, unknown> | undefined;
    readonly output?: Schema.Codec<Out, unknown> | undefined;
    readonly yields?: Schema.Codec<Item, unknown> | undefined;
    readonly error?: Schema.Codec<E, unknown> | undefined;
}
export declare const make: <In = unknown, Out = unknown, E = never, Item = unknown>(name: string, options?: Options<In, Out, E, Item>) => Effect.Effect<Registry<In, Out, E, Item>, ChannelError | OptionInvalid, Cluster | Scope.Scope>;
export interface ServiceClass<Self, Id extends string, In, Out, E, Item = unknown> extends Context.ServiceClass<Self, Id, Registry<In, Out, E, Item>> {
    readonly layer: Layer.Layer<Self, ChannelError | OptionInvalid, Cluster>;
    readonly layerServer: <RStart = never, RHandle = never, RStop = never>(start: Start<In, Out, E, Item, RStart, RHandle, RStop>, options?: ServeOptions) => Layer.Layer<Self, ChannelError | OptionInvalid, Cluster | Exclude<RStart | RHandle | RStop, Scope.Scope | Self>>;
}
export declare const Service: <Self>() => <const Id extends string, In = unknown, Out = unknown, E = never, Item = unknown>(id: Id, options: {
    readonly name: string;
} & Options<In, Out, E, Item>) => ServiceClass<Self, Id, In, Out, E, Item>;

// ---- @gc/registry: RegistryError
import * as Schema from "effect/Schema";
declare const KeyInvalid_base: Schema.Class<KeyInvalid, Schema.TaggedStruct<"KeyInvalid", {
    readonly detail: Schema.String;
}>, import("effect/Cause").YieldableError>;
export declare class KeyInvalid extends KeyInvalid_base {
    get message(): string;
}
declare const RegistryFull_base: Schema.Class<RegistryFull, Schema.TaggedStruct<"RegistryFull", {
    readonly detail: Schema.String;
}>, import("effect/Cause").YieldableError>;
export declare class RegistryFull extends RegistryFull_base {
    get message(): string;
}
declare const NotHeld_base: Schema.Class<NotHeld, Schema.TaggedStruct<"NotHeld", {
    readonly key: Schema.String;
    readonly detail: Schema.String;
}>, import("effect/Cause").YieldableError>;
export declare class NotHeld extends NotHeld_base {
    get message(): string;
}
declare const NoAnswer_base: Schema.Class<NoAnswer, Schema.TaggedStruct<"NoAnswer", {
    readonly key: Schema.String;
    readonly code: Schema.Literals<readonly ["timeout", "notSent", "notServed", "busy", "down", "left", "stopped", "lost", "silent", "unsendable", "unreadable"]>;
    readonly node: Schema.String;
    readonly detail: Schema.String;
}>, import("effect/Cause").YieldableError>;
export declare class NoAnswer extends NoAnswer_base {
    get message(): string;
}
declare const RegistryError_base: Schema.Class<RegistryError, Schema.TaggedStruct<"RegistryError", {
    readonly registry: Schema.String;
    readonly mayHaveRun: Schema.Boolean;
    readonly reason: Schema.Union<readonly [typeof KeyInvalid, typeof RegistryFull, typeof NotHeld, typeof NoAnswer]>;
}>, import("effect/Cause").YieldableError>;
export declare class RegistryError extends RegistryError_base {
    get message(): string;
}
export {};

// ---- @gc/registry: index
export * from "./Registry.ts";
