/** Generic callers, wrappers and doubles of what 0.4.0 added. This file is only compiled. */
import { type Channel, type Cluster, type Discovery, type Observer, Topics } from "@gc/core"
import type * as Node from "@gc/node"
import type { DiscoveryCapabilities, discoverySuite } from "@gc/testkit/suites"
import { Array, type Duration, Effect, type Layer, pipe, type Schema } from "effect"

interface Self { readonly self: true }
declare const cluster: Node.Cluster
declare const suite: typeof discoverySuite
declare const maybe: boolean | undefined
type Opened<A> = Effect.Effect<A, Channel.ChannelError | Cluster.OptionInvalid, Cluster.Cluster>
type Bytes = Topics.Topics<Uint8Array>

// Sparse sets with Effect

export const open = <A, I, O extends Topics.Options>(schema: Schema.Codec<A, I>, options?: O): Opened<Topics.Topics<A>> => Topics.make("n", schema, options)
export const openBytes = <O extends Topics.Options>(options?: O): Opened<Bytes> => Topics.bytes("n", options)
export const service = <A, I>(schema: Schema.Codec<A, I>, options: Topics.Options): Topics.ServiceClass<Self, "id", A> => Topics.Service<Self>()("id", { ...options, name: "n", schema })
export const undecided: Opened<Bytes> = Topics.bytes("n", { sparse: maybe })
export const each: Opened<Array<Bytes>> = Effect.forEach(["a", "b"], Topics.bytes)
export const mapped: ReadonlyArray<Opened<Bytes>> = [...["a"].map(Topics.bytes), ...Array.map(["b"], Topics.bytes), pipe("c", Topics.bytes)]
export const alwaysSparse: typeof Topics.make = (name, schema, options) => Topics.make(name, schema, { sparse: true, ...options })
export const passedOn: typeof Topics.bytes = (name, options) => Topics.bytes(name, options)
export const spread = (...given: Parameters<typeof Topics.bytes>): ReturnType<typeof Topics.bytes> => Topics.bytes(...given)
export const withoutIndex: typeof Topics.bytes = (name, options) => Topics.bytes(name, typeof options === "number" ? undefined : options)
export const readsOptions: typeof Topics.bytes = (name, options) => Topics.bytes(name, { sparse: typeof options === "object" && options.sparse })
export const narrowsIndex: typeof Topics.bytes = (name, options) => Topics.bytes(name, { sparse: typeof options !== "number" && options?.sparse })
export const double = (fake: Bytes): typeof Topics.bytes => (_name: string, _options?: Topics.Options | number) => Effect.succeed(fake)

// Sparse sets with @gc/node

export const sparse = <In, Out>(options: Node.TopicsOptions<In, Out>): Node.Topics<In, Out> => cluster.topics("n", { ...options, sparse: true })
export const typed = <In, Out>(schema: Node.TypedSchema<In, Out>): Node.Topics<In, Out> => cluster.topics("n", { schema, sparse: maybe })
export const plain = <T>(): Node.Topics<T> => cluster.topics<T>("n", { sparse: true })
export const bytes: Node.Topics<Uint8Array> = cluster.topics("n", { bytes: true, sparse: maybe })
export const opener: Pick<Node.Cluster, "topics"> = { topics: (name: string, options?: { readonly sparse?: boolean | undefined }) => [name, options?.sparse] as never }

// Recurring faults

export const restarts = <A extends Observer.Activity>({ faults = [] }: A): number => faults.reduce((sum, { cause, count = 0 }) => sum + (cause === "keeps_restarting" ? count : 0), 0)
export const faults: ReadonlyArray<Observer.Fault> = [{ cause: "source_failed", about: "dns" }, { cause: "link_keeps_breaking", about: "a@b", count: 3 }]
export const reported = (activity: Observer.Activity): Observer.Activity => ({ ...activity, faults })

// The leases of discoverySuite, which needs vitest to run

export const fixture = <C extends Discovery.RegistryClient>(layer: Layer.Layer<Discovery.Discovery>, open: (lease: number) => C): DiscoveryCapabilities.DiscoveryWorld => ({ layer, open })
export const client = (world: DiscoveryCapabilities.DiscoveryWorld): Discovery.RegistryClient | undefined => world.open?.(2_000)
export const leaseOf = (capabilities: DiscoveryCapabilities.DiscoveryCapabilities): Duration.Input | undefined => capabilities.lease
export const withLease: typeof discoverySuite = (name, world, capabilities) => suite(name, world, { ...capabilities, lease: "2 seconds" })
