import { answerQuestion, type KeysByNode } from "./presenceReports.ts"
import type { NodeHandle } from "../../cluster/internal/nodeHandle.ts"

const reported = new WeakMap<NodeHandle, Map<string, () => KeysByNode>>()

/** Includes a presence in the reports of its node to observers. Returns the function that removes it. */
export const reportPresence = (handle: NodeHandle, name: string, held: () => KeysByNode): (() => void) => {
  const open = reported.get(handle) ?? new Map<string, () => KeysByNode>()
  reported.set(handle, open.set(name, held))
  handle.onQuestion((question) =>
    answerQuestion(
      question,
      [...open].map(([each, read]) => [each, read()])
    )
  )
  return () => void open.delete(name)
}
