/** The resolver of this package by itself, for gc's own tests. It can change in any release. */
import { type DiscoveryError, readOptions } from "@gc/core/Discovery"
import * as Effect from "effect/Effect"
import { resolverOptions } from "../internal/options.ts"
import type { Answer, RecordType } from "../internal/resolver/answers.ts"
import { makeResolver, type Resolver } from "../internal/resolver/makeResolver.ts"
import { resolverSettings } from "../internal/settings.ts"
import type { Options, ResolveError } from "../Resolver.ts"

export type { Options, RecordType, ResolveError }

/** A resolver that can also look up a single record type. */
export interface SingleResolver extends Resolver {
  readonly resolve: <Type extends RecordType>(
    name: string,
    type: Type,
    options?: Parameters<Resolver["resolveTypes"]>[2]
  ) => Effect.Effect<Answer<Type>, ResolveError>
}

/** Creates a resolver from the options that the discovery passes on to its own. */
export const make = (given: Options = {}): Effect.Effect<SingleResolver, DiscoveryError> =>
  Effect.map(readOptions("dns", resolverOptions, given), (values): SingleResolver => {
    const { resolveTypes } = makeResolver(resolverSettings(values))
    return {
      resolveTypes,
      resolve: (name, type, options) =>
        Effect.map(resolveTypes(name, [type], options), ([answer]) => answer as Answer<typeof type>)
    }
  })
