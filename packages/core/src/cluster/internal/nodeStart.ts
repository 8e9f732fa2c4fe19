import { perNode } from "./perNode.ts"

/** How far a node has got with its start. */
interface NodeStart {
  /** Whether it has waited for its first lookups. */
  hasWaited: boolean
  /** Whether a test has seen it meet its peers. The test's clock may stand still while it opens a channel. */
  hasMet: boolean
  /**
   * What a refused cookie can still hold back, because a newcomer with a wrong cookie must not take the others out of service. Jobs
   * only wait while the node is `"new"`. It is `"working"` once a candidate has waited and then known a leader. That leader may be the
   * node itself, elected during a slow lookup, so the cookie can still keep it from becoming `"ready"`.
   */
  stage: "new" | "working" | "ready"
}

export const startOf = perNode<NodeStart>(() => ({
  hasWaited: false,
  hasMet: false,
  stage: "new"
}))
