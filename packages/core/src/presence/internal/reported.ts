import { answerQuestion, type KeysByNode } from "./presenceReports.ts"
import type { FeatureNode } from "../../cluster/internal/extension/privateParts.ts"
import type { Entries } from "../protocol/entries.ts"
import { perNode } from "../../cluster/internal/perNode.ts"

/** Lets an observer count a member's entries, and find a key whichever group it is in. */
export const keysOf = ({ groups, size }: Entries<unknown>["values"]): KeysByNode[number][1] => ({
  size,
  has: (key) => [...groups.values()].some((values) => values.has(key))
})

/** The open presences of a node, by name. */
const presencesOn = perNode(() => new Map<string, () => KeysByNode>())

/** Includes a presence in the reports of its node to observers. Returns the function that removes it. */
export const reportPresence = (
  node: Pick<FeatureNode, "self" | "tools">,
  name: string,
  held: () => KeysByNode
): (() => void) => {
  const open = presencesOn(node).set(name, held)
  node.tools.onQuestion((question) =>
    answerQuestion(
      question,
      [...open].map(([each, read]) => [each, read()])
    )
  )
  return () => void open.delete(name)
}
