/** The ways in which a feature gets hold of a node. */
import * as Effect from "effect/Effect"
import type * as Scope from "effect/Scope"
import type { OptionInvalid } from "../../../errors/ClusterError.ts"
import { ownPrefix } from "../../../protocol/wire/ownChannels.ts"
import { ChannelError, ChannelUnavailable } from "../../ChannelError.ts"
import { perNode } from "../perNode.ts"
import type { Service } from "../service.ts"
import type { Declaration, FeatureNode, OwnExtension } from "./privateParts.ts"

/** Creates the error of a feature that can't use its channel or name. */
export const unavailable = (channel: string, detail: string): ChannelError =>
  new ChannelError({ channel, node: "", reason: new ChannelUnavailable({ detail }) })

/** Returns the node for a feature that sends no frames. */
export const featureNodeOf = (cluster: Service): FeatureNode => cluster.unstableInternals()

/** Opens an extension until the scope closes. `taken` explains the error if its name is in use. */
export const openExtension = (
  cluster: Service,
  declaration: Declaration,
  taken: string
): Effect.Effect<OwnExtension, ChannelError, Scope.Scope> => {
  const open = Effect.suspend(() => {
    const extension = cluster.unstableInternals().extend(declaration)
    return extension === undefined ? unavailable(ownPrefix + declaration.name, taken) : Effect.succeed(extension)
  })
  return Effect.acquireRelease(open, ({ close }) => close)
}

const twoCopies = "two copies of @gc/core use this feature on one node; make sure that only one copy is installed"

/** Opens an extension that lasts as long as its node. A feature does so once, so the name can only be taken by a copy of itself. */
export const extendNode = (cluster: Service, declaration: Declaration): OwnExtension => {
  const extension = cluster.unstableInternals().extend(declaration)
  if (extension === undefined) throw unavailable(ownPrefix + declaration.name, twoCopies)
  return extension
}

const startedOn = perNode(() => new Map<string, { readonly extension: OwnExtension; feature?: unknown }>())

/** Announces a value and starts a feature, once for each node and name. It lasts as long as the node. */
export const startOnce = <A>(
  cluster: Service,
  declaration: Declaration,
  announced: string,
  start: (extension: OwnExtension) => A
): Effect.Effect<A, ChannelError | OptionInvalid> =>
  Effect.suspend((): Effect.Effect<A, ChannelError | OptionInvalid> => {
    const { name } = declaration
    const started = startedOn(cluster)
    const known = started.get(name)
    if (known?.feature !== undefined) return Effect.succeed(known.feature as A)
    const extension = known?.extension ?? cluster.unstableInternals().extend(declaration)
    if (extension === undefined) return unavailable(ownPrefix + name, twoCopies)
    const entry = started.getOrInsert(name, { extension })
    // Members only accept frames from a node that has announced the value. A listener for that change may start the feature too.
    return extension.announce(announced).pipe(
      Effect.map(() => (entry.feature ??= start(extension)) as A),
      Effect.onError(() => Effect.map(extension.close, () => void started.delete(name)))
    )
  }).pipe(Effect.uninterruptible)
