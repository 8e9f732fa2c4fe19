import type * as Address from "@gc/core/Address"
import { fromHost, type NameResolver, NameResolveError } from "@gc/core/NameResolver"
import * as NodeName from "@gc/core/NodeName"
import * as Effect from "effect/Effect"
import * as Option from "effect/Option"
import type { EpmdError } from "../EpmdError.ts"
import * as Client from "./client.ts"
import { epmdHostOf } from "./epmdHost.ts"
import { addressFrom, parse } from "./extra.ts"
import type { ResolverSettings } from "./settings.ts"

/** Creates a resolver that looks up the part before the `@` at the epmd of the host after it. */
export const makeNameResolver = ({ fallbackPort, port, timeout }: ResolverSettings): NameResolver => {
  const lookUp = Effect.fnUntraced(function* (
    name: NodeName.NodeName,
    protocols: ReadonlyArray<string>
  ): Effect.fn.Return<ReadonlyArray<Address.Address>, NameResolveError | EpmdError> {
    const basename = NodeName.basename(name)
    const { host } = yield* epmdHostOf(NodeName.host(name))
    const epmd = `the epmd at ${host}:${port}`
    const unresolved = (detail: string) => new NameResolveError({ name, detail })
    const found = yield* Client.port(basename, host, { port, timeout })
    if (Option.isNone(found)) {
      return yield* unresolved(
        `"${basename}" is not registered with ${epmd}; check that the node is running and registers itself`
      )
    }
    const extra = parse(Buffer.from(found.value.extra).toString("latin1"), found.value)
    if (extra === undefined) {
      return yield* unresolved(
        `the program registered as "${basename}" with ${epmd} is not a gc node; rename either that program or ` +
          "your node"
      )
    }
    if (extra.name !== name) {
      return yield* unresolved(
        `the node registered as "${basename}" with ${epmd} is called ${extra.name}; use that name instead`
      )
    }
    const { protocol } = extra.address
    if (!protocols.includes(protocol)) {
      const dialed = protocols.join(", ")
      return yield* unresolved(
        `the peer listens on ${protocol}, but this node only supports ${dialed}; use the same transport on both`
      )
    }
    return [addressFrom(extra, host)]
  })
  return {
    resolve: (name, protocols) =>
      Effect.catchTag(lookUp(name, protocols), "EpmdError", (error) => {
        if (fallbackPort !== undefined) return fromHost(fallbackPort).resolve(name, protocols)
        const detail = `${error.message}; alternatively, list the node with its port, such as ${name}:4370`
        return Effect.fail(new NameResolveError({ name, detail, cause: error }))
      })
  }
}
