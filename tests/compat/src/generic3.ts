/** Generic callers, wrappers and doubles of both APIs, as 0.0.3 accepts them. They are only compiled. */
import * as Channel from "@gc/core/Channel"
import * as Core from "@gc/core/Cluster"
import * as Leader from "@gc/core/Leader"
import * as Presence from "@gc/core/Presence"
import type * as Node from "@gc/node"
import * as ClusterRpc from "@gc/rpc"
import * as Effect from "effect/Effect"
import type * as Rpc from "effect/rpc/Rpc"
import type * as RpcGroup from "effect/rpc/RpcGroup"
import type * as Schema from "effect/Schema"

declare const cluster: Node.Cluster
declare const server: Node.Server
declare const job: Node.Job
declare const anyChannel: <T>() => Node.Channel<T>
declare const anyPresence: <T>() => Node.Presence<T>
const names: Array<string> = []

/** A schema in the manner of zod, whose types depend on `this`. */
interface Model<Out = unknown, In = unknown> {
  readonly model: { readonly input: In; readonly output: Out }
  readonly "~standard": Props<Input<this>, Infer<this>>
}
type Infer<S> = S extends { readonly model: { readonly output: any } } ? S["model"]["output"] : unknown
type Input<S> = S extends { readonly model: { readonly input: any } } ? S["model"]["input"] : unknown
interface Props<In, Out> {
  readonly version: 1
  readonly vendor: string
  readonly validate: Node.StandardSchema<Out>["~standard"]["validate"]
  readonly types?: { readonly input: In; readonly output: Out } | undefined
}

// Callers of @gc/node

export const announce = <S extends Model>(schema: S, value: Infer<S>) => cluster.channel("news", { schema }).broadcast(value)
export const tell = <S extends Model>(schema: S, value: Infer<S>) => cluster.channel("news", { schema }).send("a@web-1", value)
export const show = <S extends Model>(schema: S, value: Infer<S>) => cluster.presence("users", { schema }).publish("7", value)
export const showTwice = <S extends Model>(schema: S, value: Infer<S>): Node.Publication<Infer<S>> => {
  const publication = cluster.presence("users", { schema }).publish("7", value)
  publication.update(value)
  return publication
}
export const open = <S extends Model>(schema: S): Node.Channel<Infer<S>> => cluster.channel("news", { schema })
export const echo = <S extends Model>(schema: S) => {
  const channel = cluster.channel("news", { schema })
  channel.on("message", ({ from, message }) => void channel.send(from, message))
}
export const announceSame = <T>(schema: Model<T, T>, value: T) => cluster.channel("news", { schema }).broadcast(value)
export const announceStandard = <T>(schema: Node.StandardSchema<T>, value: T) => cluster.channel("news", { schema }).broadcast(value)
export const announceNamed = <T>(schema: Node.StandardSchema<T>, value: T) => cluster.channel<T>("news", { schema }).broadcast(value)
export const ask = <Api extends Record<string, { in: unknown; out: unknown }>, K extends keyof Api & string>(name: K, message: Api[K]["in"]): Promise<Api[K]["out"]> => cluster.call(name, message)
export const askAll = <R>(name: string): Promise<ReadonlyArray<Node.Answer<R>>> => cluster.callAll<R>(name)
export const answer = <T, R>(name: string, handler: (message: T, context: Node.CallContext) => R) => cluster.serve(name, handler)
export const every = <O extends Node.ScheduleOptions>(options: O) => cluster.schedule("report", options, () => {})

// Wrappers of @gc/node

export const channel: Node.Cluster["channel"] = (name, options) => cluster.channel(name.toLowerCase(), options)
export const presence: Node.Cluster["presence"] = (name, options) => cluster.presence(name.toLowerCase(), options)
export const leader: Node.Cluster["leader"] = (name, options) => cluster.leader(name.toLowerCase(), options)
export const call: Node.Cluster["call"] = <R>(name: string, message?: unknown, options?: Node.CallOptions) => cluster.call<R>(name.toLowerCase(), message, options)
export const serve: Node.Cluster["serve"] = <T>(name: string, handler: (message: T, context: any) => unknown) => cluster.serve(name.toLowerCase(), handler)
export const forward = (...given: Parameters<Node.Cluster["call"]>) => (names.push(given[0]), cluster.call(...given))
export const forwardServe = (...given: Parameters<Node.Cluster["serve"]>) => (names.push(given[0]), cluster.serve(...given))
export const forwardChannel = (...given: Parameters<Node.Cluster["channel"]>) => cluster.channel(...given)
export const bound: (name: string) => Promise<unknown> = cluster.call.bind(cluster)

// Doubles of @gc/node

export const caller: Pick<Node.Cluster, "call" | "callAll"> = {
  call: (name: string) => Promise.resolve(names.push(name) as never),
  callAll: async (name: string) => (names.push(name), [])
}
export class Double implements Pick<Node.Cluster, "call" | "serve" | "channel" | "presence" | "schedule"> {
  async call<R>(name: string, message?: unknown): Promise<R> { return [name, message] as R }
  serve<T>(name: string, handler: (message: T, context: any) => unknown) { return names.push(name, handler.name), server }
  channel<T>(name: string) { return names.push(name), anyChannel<T>() }
  presence<T>(name: string) { return names.push(name), anyPresence<T>() }
  schedule(name: string, options: Node.ScheduleOptions) { return names.push(name), options.lastRun(), job }
}

// The Effect API

export const broadcast = <A, I>(schema: Schema.Codec<A, I>, value: A) => Effect.flatMap(Channel.make("news", schema), (news) => news.broadcast(value))
export const broadcastOf = <S extends Schema.Codec<any, any>>(schema: S, value: S["Type"]) => Effect.flatMap(Channel.make("news", schema), (news) => news.broadcast(value))
export const publish = <A, I>(schema: Schema.Codec<A, I>, value: A) => Effect.flatMap(Presence.make("users", schema), (users) => users.publish("7", value))
export const lead = <A, E, R>(work: Effect.Effect<A, E, R>) => Leader.run("report", work)
export const clients = <Rpcs extends Rpc.Any>(group: RpcGroup.RpcGroup<Rpcs>) => ClusterRpc.makeClients("orders", group)
export const layer: typeof Core.layer = (options) => Core.layer({ ...options, cluster: options.cluster.toLowerCase() })
export const makeChannel: typeof Channel.make = (name, schema) => Channel.make(name.toLowerCase(), schema)
export const makePresence: typeof Presence.make = (name, schema) => Presence.make(name.toLowerCase(), schema)
export const schedule: typeof Leader.schedule = (name, options, run) => Leader.schedule(name.toLowerCase(), options, run)
export const layerServer: typeof ClusterRpc.layerServer = (name, group, options) => ClusterRpc.layerServer(name.toLowerCase(), group, options)
export const sender = <A>(sent: Array<A>): Pick<Channel.Channel<A>, "send"> => ({ send: (_node, message) => Effect.sync(() => void sent.push(message)) })
