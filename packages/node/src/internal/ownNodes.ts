import type { LocalNode } from "@gc/core/LocalNode"
import { ClusterError } from "@gc/core/ClusterError"
import * as Cause from "effect/Cause"
import { GcError } from "../GcError.ts"

interface Leaving {
  leave(): Promise<void>
}

/** The state that all copies of this module in a process share, because a development server may load the package again. */
interface Shared {
  readonly nodes: Set<Pick<LocalNode, "addresses" | "cluster" | "name">>
  /** The latest `join` with each value of `replace`. It resolves to `undefined` if that one failed. */
  readonly labelled: Map<string, Promise<Leaving | undefined>>
  hasWarned: boolean
}

const key = Symbol.for("@gc/node/nodes")

const shared = ((globalThis as { [key]?: Shared })[key] ??= { nodes: new Set(), labelled: new Map(), hasWarned: false })

const fix = 'if a development server reloads your module, pass { replace: "app" } as the second argument of join()'

/** Starts a node after the previous one with the same label has left. Overlapping reloads take turns. */
export const replacing = <Node extends Leaving>(label: string, start: () => Promise<Node>): Promise<Node> => {
  const joining = Promise.resolve(shared.labelled.get(label)).then(async (earlier) => {
    if (earlier === undefined) return start()
    // A module that has only just received its node finishes setting it up first.
    await new Promise((resolve) => setImmediate(resolve))
    await earlier.leave()
    return start()
  })
  shared.labelled.set(
    label,
    joining.catch(() => undefined)
  )
  return joining
}

/** Remembers a node of this process, and returns the function that forgets it. */
export const remember = (self: LocalNode): (() => void) => {
  shared.nodes.add(self)
  return () => void shared.nodes.delete(self)
}

/** Returns a warning the first time that a process seems to join a cluster again by accident. Tests do so on purpose. */
export const warningAbout = (self: LocalNode): string | undefined => {
  const { NODE_ENV, NODE_TEST_CONTEXT } = process.env
  if (shared.hasWarned || NODE_ENV === "test" || NODE_TEST_CONTEXT !== undefined) return undefined
  const isUnnamed = self.name.startsWith(`node-${self.instance.slice(0, 8)}@`)
  const earlier = [...shared.nodes].find(
    (other) =>
      other !== self &&
      other.cluster === self.cluster &&
      other.addresses.length > 0 &&
      (isUnnamed || other.name === self.name)
  )
  if (earlier === undefined) return undefined
  shared.hasWarned = true
  return `this process has already joined the cluster "${self.cluster}" as ${earlier.name}, and that node keeps running its handlers and schedules; ${fix}; if you want several nodes, give each a name of its own with the "node" option`
}

/** Explains a port that is taken by a node of this process, for which core would blame another process. */
export const ownPortError = (cause: Cause.Cause<unknown>): GcError | undefined => {
  const failure = Cause.squash(cause)
  if (!(failure instanceof ClusterError) || failure.reason._tag !== "ListenFailed") return undefined
  const { address, reason, transport } = failure.reason.error
  const port = Number(/:(\d+)(?:\/.*)?$/.exec(address)?.[1])
  const owner = [...shared.nodes].find(({ addresses }) => addresses.some((each) => each.port === port))
  if (reason._tag !== "AddressInUse" || owner === undefined) return undefined
  const text = `cannot listen for connections: ${transport} ${address}: this process has already joined as ${owner.name}, and that node is listening on the port; call leave() on it first; ${fix}`
  return new GcError("ListenFailed", text)
}
