/**
 * Turns node names into addresses. gc needs this when discovery finds a peer's name but not its address.
 *
 * @since 0.1.0
 */
import * as Context from "effect/Context"
import * as Effect from "effect/Effect"
import * as Schema from "effect/Schema"
import * as Address from "../nodes/Address.ts"
import * as NodeName from "../nodes/NodeName.ts"
import { TaggedError } from "../errors/internal/taggedError.ts"

/**
 * The port that a node listens on by default, which is 4370.
 *
 * @category constants
 * @since 0.1.0
 */
export const defaultPort = 4370

/**
 * A node name can't be resolved at the moment. gc tries again the next time it connects to that peer.
 *
 * @category errors
 * @since 0.1.0
 */
export class NameResolveError extends TaggedError<NameResolveError>("@gc/core/NameResolveError")("NameResolveError", {
  name: Schema.String,
  detail: Schema.String,
  cause: Schema.optionalKey(Schema.Defect())
}) {
  override get message(): string {
    return `cannot find an address for ${this.name}: ${this.detail}`
  }
}

/**
 * Resolves a node name to its addresses, with the best first. gc calls it for every connection attempt.
 *
 * @category models
 * @since 0.1.0
 */
export interface NameResolver {
  readonly resolve: (
    name: NodeName.NodeName,
    protocols: ReadonlyArray<string>
  ) => Effect.Effect<ReadonlyArray<Address.Address>, NameResolveError>
}

/**
 * The resolver that the node uses. By default, it combines the host in the node name with port 4370 and each of the
 * transport's protocols. Some discovery packages, such as epmd, provide a resolver of their own.
 *
 * @category references
 * @since 0.1.0
 */
export const NameResolver: Context.Reference<NameResolver> = Context.Reference("@gc/core/NameResolver", {
  defaultValue: () => fromHost(defaultPort)
})

/**
 * Creates a resolver that combines the host in the node name with a fixed port, once for each of the transport's
 * protocols.
 *
 * @category constructors
 * @since 0.1.0
 */
export const fromHost = (port: number): NameResolver => ({
  resolve: (name, protocols) =>
    Effect.forEach(protocols, (protocol) => {
      const text = Address.format({ protocol, host: NodeName.host(name), port, path: "" })
      return Effect.mapError(Effect.fromResult(Address.parse(text)), (detail) => new NameResolveError({ name, detail }))
    })
})
