// The API of @gc/registry. Made by "npm run generate"; a change of it needs a changeset.

// ---- @gc/registry: Registry
import type { ChannelError } from "@gc/core/ChannelError";
import type { Cluster, OptionInvalid } from "@gc/core/Cluster";
import type { NodeName } from "@gc/core/NodeName";
import type * as Context from "effect/Context";
import type * as Duration from "effect/Duration";
import type * as Effect from "effect/Effect";
import type * as Layer from "effect/Layer";
import type * as Option from "effect/Option";
import type * as Schema from "effect/Schema";
import type * as Scope from "effect/Scope";
import type { RegistryError } from "./RegistryError.ts";
export * from "./RegistryError.ts";
export interface CallContext {
    readonly id: string;
    readonly from: string;
}
export interface Hold {
    readonly ended: Effect.Effect<"released" | "replaced" | "closed">;
}
export interface CallOptions {
    readonly timeout?: Duration.Input | undefined;
    readonly repeatable?: boolean | undefined;
}
export interface Registry<In = unknown, Out = unknown, E = never> {
    readonly name: string;
    readonly hold: <R = never>(key: string, handler: (input: In, context: CallContext) => Effect.Effect<Out, E, R>) => Effect.Effect<Hold, RegistryError, Scope.Scope | R>;
    readonly call: (key: string, input: In, options?: CallOptions) => Effect.Effect<Out, E | RegistryError>;
    readonly holderOf: (key: string) => Effect.Effect<Option.Option<NodeName>, RegistryError>;
}
export interface Options<In, Out, E> {
    readonly input?: Schema.Codec<In, unknown> | undefined;
    readonly output?: Schema.Codec<Out, unknown> | undefined;
    readonly error?: Schema.Codec<E, unknown> | undefined;
}
export declare const make: <In = unknown, Out = unknown, E = never>(name: string, options?: Options<In, Out, E>) => Effect.Effect<Registry<In, Out, E>, ChannelError | OptionInvalid, Cluster | Scope.Scope>;
export interface ServiceClass<Self, Id extends string, In, Out, E> extends Context.ServiceClass<Self, Id, Registry<In, Out, E>> {
    readonly layer: Layer.Layer<Self, ChannelError | OptionInvalid, Cluster>;
}
export declare const Service: <Self>() => <const Id extends string, In = unknown, Out = unknown, E = never>(id: Id, options: {
    readonly name: string;
} & Options<In, Out, E>) => ServiceClass<Self, Id, In, Out, E>;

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
