import { warnOfOptions } from "@gc/core/unstable/UnknownNames"
import * as Duration from "effect/Duration"
import * as Effect from "effect/Effect"
import type { Answer, RecordType, Resolver } from "../../Resolver.ts"
import { lookUp, type OnAaaa } from "./lookUp.ts"
import { ServerOrder } from "./serverOrder.ts"
import type { ResolverSettings } from "../settings.ts"

export const makeResolver = ({ configuration, lookupTimeout }: ResolverSettings, onAaaa?: OnAaaa): Resolver => {
  const serverOrder = new ServerOrder()
  const resolveTypes: Resolver["resolveTypes"] = (name, types, options) =>
    Effect.andThen(
      warnOfOptions("the DNS resolver", options, ["timeout"]),
      lookUp({
        name,
        types,
        configuration,
        serverOrder,
        onAaaa,
        timeout: Duration.fromInputUnsafe(options?.timeout ?? lookupTimeout)
      })
    )
  return {
    resolveTypes,
    resolve: <Type extends RecordType>(
      name: string,
      type: Type,
      options?: { readonly timeout?: Duration.Input | undefined }
    ) => Effect.map(resolveTypes(name, [type], options), ([answer]) => answer as Answer<Type>)
  }
}
