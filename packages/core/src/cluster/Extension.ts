/**
 * Lets you build a feature of your own on a node, as gc's caches, presences and topics are built. An extension has its own
 * channel and metadata entry, hears of members and frames synchronously, takes part in the shutdown, and appears in
 * `gcluster stats`.
 *
 * An app doesn't need this module. To exchange messages, use `Channel`, `Topics` or calls.
 * [The reference](https://github.com/gc-cluster/gc/blob/main/docs/reference/extensions.md) has an example, and says when a frame can be lost.
 *
 * @since 0.7.0
 */
import * as Effect from "effect/Effect"
import type * as Scope from "effect/Scope"
import { OptionInvalid } from "../errors/ClusterError.ts"
import { show } from "../options/internal/optionValues.ts"
import type { ChannelError } from "./ChannelError.ts"
import { guarded } from "./internal/extension/guarded.ts"
import { openExtension } from "./internal/extension/opening.ts"
import { Cluster } from "./internal/service.ts"
import type { Extension } from "./internal/types/extension.ts"

export type * from "./internal/types/extension.ts"

/** The names without a dot belong to gc. With its prefix, a name has to fit into a metadata key. */
const isName = (name: unknown): boolean =>
  typeof name === "string" && name.length <= 55 && /^[\w-]+(?:\.[\w-]+)+$/.test(name)

/**
 * Opens an extension until the scope closes. Its name has the form `owner.feature`, such as `acme.limits`, and connects it to
 * the extensions of the same name on other nodes. It fails if that name is already open on your node.
 *
 * @category constructors
 * @since 0.7.0
 */
export const make: (name: string) => Effect.Effect<Extension, ChannelError | OptionInvalid, Cluster | Scope.Scope> =
  Effect.fnUntraced(function* (name: string) {
    if (!isName(name)) {
      const expected =
        'a name such as "acme.limits": up to 55 letters, digits, "_" or "-", with a "." after your own name'
      return yield* new OptionInvalid({ key: "name", value: show(name), expected })
    }
    const taken = "this extension is already open on this node; reuse it, or close it first"
    return guarded(name, yield* openExtension(yield* Cluster, { name }, taken))
  })
