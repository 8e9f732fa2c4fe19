/** Generic callers, wrappers and doubles of both APIs, as 0.1.0 accepts them. They are only compiled. */
import * as Core from "@gc/core/Cluster"
import * as Discovery from "@gc/core/Discovery"
import * as Plugin from "@gc/core/Plugin"
import * as Topics from "@gc/core/Topics"
import * as Node from "@gc/node"
import * as Effect from "effect/Effect"
import { pipe } from "effect/Function"
import type * as Schema from "effect/Schema"

declare const cluster: Node.Cluster
declare const job: Node.Job
declare const server: Node.Server
declare const withDefault: Node.TypedSchema<{ id?: number }, { id: number }>
/** Keeps the parameters of a function, as a mock or a decorator does. */
declare const spy: <A extends Array<unknown>, R>(wrapped: (...given: A) => R) => (...given: A) => R
const seen: Array<unknown> = []

// Callers of @gc/node

export const open = <In, Out>(schema: Node.TypedSchema<In, Out>) => cluster.channel("news", { schema })
export const opened = open(withDefault).broadcast({})
export const openNamed = <In, Out>(schema: Node.TypedSchema<In, Out>): Node.TransformingChannel<Node.Accepted<In, Out>, Out> => cluster.channel<Out, In>("news", { schema })
export const announce = <In, Out>(schema: Node.TypedSchema<In, Out>, value: Node.Accepted<In, Out>) => cluster.channel("news", { schema }).broadcast(value)
export const show = <In, Out>(schema: Node.TypedSchema<In, Out>, value: Node.Accepted<In, Out>) => cluster.presence("users", { schema }).publish("7", value)
export const publish = <In, Out>(schema: Node.TypedSchema<In, Out>, value: In) => cluster.topics("rooms", { schema }).publish("lobby", value)
export const ask = <I extends Node.TypedSchema, O extends Node.TypedSchema>(procedure: Node.Procedure<I, O>, input: Node.InputOf<I>): Promise<Node.OutputOf<O>> => cluster.call(procedure, input)
export const askNamed = <I extends Node.TypedSchema, O extends Node.TypedSchema>(procedure: Node.Procedure<I, O>, input: Node.InputOf<I>) => cluster.call<I, O>(procedure, input)
export const askAny = <P extends Node.Procedure>(procedure: P, input: Node.InputOf<P["input"]>) => cluster.call<P["input"], P["output"]>(procedure, input)
export const askAll = <I extends Node.TypedSchema, O extends Node.TypedSchema>(procedure: Node.Procedure<I, O>, input: Node.InputOf<I>): Promise<ReadonlyArray<Node.Answer<Node.OutputOf<O>>>> => cluster.callAll(procedure, input)
export const follow = <I extends Node.TypedSchema, O extends Node.TypedSchema>(procedure: Node.StreamProcedure<I, O>, input: Node.InputOf<I>): AsyncIterable<Node.OutputOf<O>> => cluster.stream(procedure, input)
export const answer = <I extends Node.TypedSchema, O extends Node.TypedSchema>(procedure: Node.Procedure<I, O>, handler: (input: Node.OutputOf<I>) => Promise<Node.InputOf<O>>) => cluster.serve(procedure, handler)
export const answerMany = <I extends Node.TypedSchema, O extends Node.TypedSchema>(procedure: Node.StreamProcedure<I, O>, handler: (input: Node.OutputOf<I>) => AsyncIterable<Node.InputOf<O>>) => cluster.serve(procedure, handler)
export const define = <I extends Node.TypedSchema, O extends Node.TypedSchema>(input: I, output: O): Node.Procedure<I, O> => Node.procedure("price", { input, output })
export const every = <O extends Node.ScheduleOptions>(options: O) => cluster.schedule("report", options, () => {})

// Wrappers and doubles of @gc/node

const check = (options: Node.ScheduleOptions) => options.lastRun()
export const scheduler: Pick<Node.Cluster, "schedule"> = {
  schedule: (name, options, run) => {
    seen.push(name.length, options.lastRun(), check(options), run(new Date(), { signal: AbortSignal.abort() }))
    return job
  }
}
export const schedulerOfParts: Pick<Node.Cluster, "schedule"> = { schedule: (_name, { cron, lastRun }) => (seen.push(cron.length, lastRun()), job) }
export const inUtc: Node.Cluster["schedule"] = (name, options, run) => cluster.schedule(name, { timeZone: "UTC", ...options, lastRun: async () => options.lastRun() }, run)
export const withRest: Node.Cluster["schedule"] = (name, { cron, ...rest }, run) => (check({ ...rest, cron }), cluster.schedule(name, { ...rest, cron: cron.trim() }, run))
export const reassigned: Node.Cluster["schedule"] = (name, options, run) => {
  options = { ...options, missed: "latest" }
  return cluster.schedule(name, options, run)
}
export const copied: Node.Cluster["schedule"] = (_name, options) => {
  const fields: Record<string, unknown> = { ...options }
  return seen.push(fields), job
}
export const forwarded: Node.Cluster["schedule"] = (...given) => (check(given[1]), cluster.schedule(...given))
export const annotated: Node.Cluster["schedule"] = (name: string, options: Node.ScheduleOptions) => (seen.push(name, check(options)), job)
export const recorded = (...given: Parameters<Node.Cluster["schedule"]>) => given[1].lastRun()
export const spied = spy(cluster.schedule.bind(cluster))("report", { cron: "@daily", lastRun: () => null }, (due) => due.getTime())
export const applied = cluster.schedule.call(cluster, "report", { cron: "@daily", lastRun: () => null }, (due) => due.getTime())
export class Scheduler implements Pick<Node.Cluster, "schedule"> {
  schedule(_name: string, options: Node.ScheduleOptions): Node.Job { return check(options), job }
}
export interface AppCluster extends Node.Cluster {
  schedule(name: string, options: Node.ScheduleOptions & { readonly label?: string }, run: (due: Date, context: { readonly signal: AbortSignal }) => unknown): Node.Job
}
export const caller: Pick<Node.Cluster, "call" | "callAll" | "serve" | "stream"> = {
  call: async (target: string | Node.Procedure, message?: unknown) => (seen.push(target), message as never),
  callAll: async (target: string | Node.Procedure) => (seen.push(target), []),
  serve: (target: string | Node.Procedure | Node.StreamProcedure) => (seen.push(target), server),
  stream: async function* (target: string | Node.StreamProcedure) { seen.push(target) }
}
export const logged = (options: Node.JoinOptions): Node.JoinOptions => ({ ...options, log: (entry) => (seen.push(entry.text, entry.fields), options.log?.(entry)) })
export const join: typeof Node.join = (configuration, options) => Node.join(configuration, { ...options, signals: false })

// Plugins of @gc/node

export const registries = (plugins: ReadonlyArray<Node.AnyPlugin>): Array<Node.RegistryPlugin> => plugins.flatMap((plugin) => ("open" in plugin ? [plugin] : []))
export const registriesOf = ({ plugins = [] }: Node.JoinOptions): Array<Node.RegistryPlugin> => plugins.flatMap((plugin) => ("plain" in plugin && plugin.plain === 2 ? [plugin] : []))
export const asRegistry = (plugin: Extract<Node.AnyPlugin, { plain: 2 }>): Node.RegistryPlugin => plugin
export const withPlugin = <P extends Node.AnyPlugin>(plugin: P) => Node.join("gc.json", { plugins: [plugin] })

// The Effect API

declare const plugins: Plugin.Plugins
declare const etcd: Discovery.RegistryPlugin
const count = (given: Plugin.Plugins) => given.discovery?.length
const keyOf = (plugin: Discovery.RegistryPlugin) => plugin.key

export const publishTo = <A, I>(schema: Schema.Codec<A, I>, value: A) => Effect.flatMap(Topics.make("rooms", schema), (rooms) => rooms.publish("lobby", value))
export const makeTopics: typeof Topics.make = (name, schema) => Topics.make(name.toLowerCase(), schema)

export const fromFile = <P extends Plugin.Plugins>(given: P) => Core.layerFile("gc.json", given)
export const layerFile: typeof Core.layerFile = (path, given) => (count(given), Core.layerFile(`/etc/${path}`, given))
export const layerFileAnnotated: typeof Core.layerFile = (path: string, given: Plugin.Plugins) => Core.layerFile(path, given)
export const layerEnvironment: typeof Core.layerEnvironment = (given) => {
  const discovery = [...(given.discovery ?? []), Plugin.registry(etcd)]
  seen.push(given.discovery?.map((plugin) => plugin.layer))
  return Core.layerEnvironment({ ...given, discovery })
}
export const layerEnvironmentAnnotated: typeof Core.layerEnvironment = (given: Plugin.Plugins) => Core.layerEnvironment(given)
export const counted = (...given: Parameters<typeof Core.layerFile>) => count(given[1])
export const piped = pipe(plugins, Core.layerEnvironment)
export const mapped = Effect.map(Effect.succeed(plugins), Core.layerEnvironment)
export const spiedFile = spy(Core.layerFile)("gc.json", plugins)

export const registry: typeof Plugin.registry = (plugin) => (keyOf(plugin), Plugin.registry(plugin))
export const registryAnnotated: typeof Plugin.registry = (plugin: Discovery.RegistryPlugin) => Plugin.registry(plugin)
export const registryKey = (...given: Parameters<typeof Plugin.registry>) => keyOf(given[0])
export const converted = [etcd].map(Plugin.registry)

export const fromRegistry = <P extends Discovery.RegistryPlugin>(plugin: P, options: Discovery.RegistryPluginOptions<P["options"]>) => Discovery.layerRegistry(plugin, options)
export const fromRegistryNamed = <P extends Discovery.RegistryPlugin>(plugin: P, options?: Parameters<typeof Discovery.layerRegistry<P>>[1]) => Discovery.layerRegistry<P>(plugin, options)
export const layerRegistry: typeof Discovery.layerRegistry = (plugin, options) => (keyOf(plugin), Discovery.layerRegistry(plugin, options))
export const layerRegistryAnnotated: typeof Discovery.layerRegistry = fromRegistryOptional
export const layerRegistryKey = (...given: Parameters<typeof Discovery.layerRegistry>) => (keyOf(given[0]), Discovery.layerRegistry(...given))
function fromRegistryOptional<P extends Discovery.RegistryPlugin>(plugin: P, options?: Discovery.RegistryPluginOptions<P["options"]>) {
  return Discovery.layerRegistry(plugin, options)
}
