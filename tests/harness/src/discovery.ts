/** Runs a discovery without a node. */
import * as Address from "@gc/core/Address"
import { type DiscoveryContext, type Lookup, RefreshInterval, type Source } from "@gc/core/Discovery"
import * as NodeName from "@gc/core/NodeName"
import * as Duration from "effect/Duration"
import * as Effect from "effect/Effect"
import * as Fiber from "effect/Fiber"
import * as Option from "effect/Option"
import * as Stream from "effect/Stream"

/** A test can replace the addresses while the discovery runs. */
type Context = DiscoveryContext & { readonly self: { addresses: ReadonlyArray<Address.Address> } }

/** Returns the context of a node without a cookie, by default in the cluster `test`. */
export const nodeContext = (
  name: string,
  addresses: ReadonlyArray<string> = [],
  self: Partial<DiscoveryContext["self"]> = {}
): Context => ({
  self: {
    cluster: "test",
    name: NodeName.make(name),
    instance: "00".repeat(16),
    generation: 1,
    addresses: addresses.map(Address.parseUnsafe),
    ...self
  },
  key: () => Option.none(),
  keys: () => []
})

/** Runs a source until the scope closes or it is stopped. `lookups` contains what `note` has returned for each lookup so far. */
export const runSource = Effect.fnUntraced(function* <A>(
  source: Source,
  context: DiscoveryContext,
  note: (lookup: Lookup) => A,
  interval?: Duration.Input
) {
  const lookups: Array<A> = []
  const collect = Stream.runForEach(source.looks(context), (lookup) => Effect.sync(() => lookups.push(note(lookup))))
  const fiber = yield* Effect.forkScoped(
    interval === undefined
      ? collect
      : Effect.provideService(collect, RefreshInterval, Duration.fromInputUnsafe(interval)),
    { startImmediately: true }
  )
  return { lookups, exit: () => fiber.pollUnsafe(), stop: Fiber.interrupt(fiber) }
})
