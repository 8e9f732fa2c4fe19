import type { LocalNode } from "../../nodes/LocalNode.ts"

/**
 * Declares the state that a feature keeps for each node, and returns the function that gets it. The state is created when it is
 * first used, and lasts as long as its node. A memoised layer wouldn't do, because an app can be in several clusters.
 */
export const perNode = <State extends object, Node extends { readonly self: LocalNode } = { readonly self: LocalNode }>(
  make: (node: Node) => State
): ((node: Node) => State) => {
  const states = new WeakMap<LocalNode, State>()
  return (node) => states.getOrInsertComputed(node.self, () => make(node))
}
