import * as Duration from "effect/Duration"
import type * as Effect from "effect/Effect"
import type { ResolveError } from "../../ResolveError.ts"
import type { Answer, RecordType } from "./answers.ts"
import { lookUp, type OnAaaa } from "./lookUp.ts"
import { ServerOrder } from "./serverOrder.ts"
import type { ResolverSettings } from "../settings.ts"

/** A DNS resolver that can tell the difference between a name that doesn't exist and a lookup that failed. */
export interface Resolver {
  /**
   * Looks up several record types for one name, and returns an answer for each, in the same order.
   *
   * - When search domains apply, it picks the first name that has records of any requested type, and uses that name for all
   *   the types. The answers therefore never mix two domains. A name that ends with a dot skips the search domains.
   * - It fails if no server responds for the chosen name. If none of the names has records, it fails unless every name got
   *   a response. It never returns an incomplete list of records.
   * - Unlike libc, it doesn't move on to the next search domain after a failure. It only skips a name if the server refused
   *   the query.
   * - With `no-aaaa`, it doesn't query AAAA beside another type. The AAAA answer then contains no records.
   * - `timeout` applies to the whole call, and defaults to the `lookupTimeout` option.
   */
  readonly resolveTypes: (
    name: string,
    types: ReadonlyArray<RecordType>,
    options?: { readonly timeout?: Duration.Input | undefined }
  ) => Effect.Effect<ReadonlyArray<Answer>, ResolveError>
}

/** Creates a resolver. Each query uses its own port, and no socket stays open between queries. */
export const makeResolver = ({ configuration, lookupTimeout }: ResolverSettings, onAaaa?: OnAaaa): Resolver => {
  const serverOrder = new ServerOrder()
  const resolveTypes: Resolver["resolveTypes"] = (name, types, options) =>
    lookUp({
      name,
      types,
      configuration,
      serverOrder,
      onAaaa,
      timeout: Duration.fromInputUnsafe(options?.timeout ?? lookupTimeout)
    })
  return { resolveTypes }
}
