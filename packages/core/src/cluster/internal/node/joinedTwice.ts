/** Notices that a process joins a cluster again by accident. */
import * as Context from "effect/Context"
import * as Effect from "effect/Effect"
import { ClusterError, ListenFailed } from "../../../errors/ClusterError.ts"
import type { FeatureNode } from "../extension/privateParts.ts"
import type { LocalNode } from "../../../nodes/LocalNode.ts"
import { logSafely } from "../../../safeguards/internal/logLines.ts"

/** What gc says about a second node. The fix depends on the API that has started it. */
export const Advice = Context.Reference<{ readonly fix: string; readonly isIntended: boolean }>("@gc/core/Advice", {
  defaultValue: () => ({ fix: "create the Cluster layer once, and provide it once", isIntended: false })
})

/** The state that all copies of this module in a process share, because a development server may load it again. */
interface Shared {
  readonly nodes: Set<Pick<LocalNode, "addresses" | "cluster" | "name">>
  hasWarned: boolean
}

const key = Symbol.for("@gc/core/ownNodes")

const shared = (): Shared => ((globalThis as { [key]?: Shared })[key] ??= { nodes: new Set(), hasWarned: false })

/** Whether this process runs tests, which start several nodes on purpose. */
const isTest = (): boolean => process.env["NODE_ENV"] === "test" || process.env["NODE_TEST_CONTEXT"] !== undefined

/** Remembers a node until it has left, and warns the first time that the process seems to join a cluster twice. */
export const rememberNode = Effect.fnUntraced(function* ({ fork, self }: FeatureNode): Effect.fn.Return<void> {
  const { fix, isIntended } = yield* Advice
  const own = shared()
  const isUnnamed = self.name.startsWith(`node-${self.instance.slice(0, 8)}@`)
  const earlier = [...own.nodes].find(
    ({ addresses, cluster, name }) =>
      cluster === self.cluster && addresses.length > 0 && (isUnnamed || name === self.name)
  )
  own.nodes.add(self)
  // Forget the node once it has left, which is when its fibers are interrupted.
  fork(Effect.callback(() => Effect.sync(() => void own.nodes.delete(self))))
  if (earlier === undefined || isIntended || own.hasWarned || isTest()) return
  own.hasWarned = true
  yield* logSafely(
    "Warn",
    `this process has already joined the cluster "${self.cluster}" as ${earlier.name}, and that node keeps running its handlers and schedules; ${fix}; if you want several nodes, give each a name of its own with the "node" option`
  )
})

/** Explains a port that a node of this process has taken, for which the transport would blame another process. */
export const explainPort = <E>(failure: E, fix: string): E | ClusterError => {
  if (!(failure instanceof ClusterError) || failure.reason._tag !== "ListenFailed") return failure
  const { error } = failure.reason
  const port = Number(/:(\d+)(?:\/.*)?$/.exec(error.address)?.[1])
  const owner = [...shared().nodes].find(({ addresses }) => addresses.some((each) => each.port === port))
  if (error.reason._tag !== "AddressInUse" || owner === undefined) return failure
  const detail = `this process has already joined as ${owner.name}, and that node is listening on the port; make that node leave first; ${fix}`
  return new ClusterError({ reason: new ListenFailed({ error, detail }) })
}
