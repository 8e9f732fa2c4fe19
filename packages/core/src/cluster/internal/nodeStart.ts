import type { NodeHandle } from "./nodeHandle.ts"
import { perNode } from "./perNode.ts"

/** How far a node has got with its start. */
interface NodeStart {
  /** Whether it has waited for its first lookups. */
  hasWaited: boolean
  /** Whether a test has seen it meet its peers. The test's clock may stand still while it opens a channel. */
  hasMet: boolean
  /**
   * A node is new until it has become ready, or one of its candidates has waited and then known a leader. Only a new node can be
   * locked out by its cookie, because a newcomer with a wrong cookie must not take the others out of service.
   */
  isNew: boolean
}

export const startOf: (handle: NodeHandle) => NodeStart = perNode(() => ({
  hasWaited: false,
  hasMet: false,
  isNew: true
}))
