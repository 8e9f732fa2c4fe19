/** The question of an observer about presences, and the report of a node (GC/1 section 9). No key or value is in a report. */
import { isReadonlyObject } from "effect/Predicate"
import { maxPayload } from "../../protocol/wire/frames.ts"
import { fitting, parseReport } from "../../cluster/internal/events/reports.ts"

/**
 * An observer's question about presences. Without `name`, it asks for the totals of all of them. With it, it asks for
 * each participant's number of entries in that presence, and whether it has `key`.
 */
export interface Question {
  readonly name?: string | undefined
  readonly key?: string | undefined
}

/** The counts of a presence at one node. */
export interface Counts {
  readonly name: string
  readonly entries: number
  /** The number of participants whose entries the node holds. */
  readonly counted: number
  /**
   * The counts for each participant, as many as fit into the frame, starting with those that have the key. It is empty
   * unless the question names a presence.
   */
  readonly nodes: ReadonlyArray<readonly [node: string, entries: number, hasKey: boolean]>
}

/** The keys of one presence as a node knows them, for each participant including itself. */
export type KeysByNode = ReadonlyArray<readonly [node: string, keys: Pick<ReadonlySet<string>, "size" | "has">]>

/** The maximum length of the names of all participants in a report, in bytes. The rest of the frame is for the totals. */
const maxNodesLength = maxPayload - 256

/** Answers a question from the open presences of a node. A question that it does not understand gets no presences. */
export const answerQuestion = (
  text: string,
  open: ReadonlyArray<readonly [name: string, held: KeysByNode]>
): string => {
  const question = parseReport(text)
  if (!isReadonlyObject(question)) return "{}"
  const { key, name: asked } = question
  const presences = open
    .filter(([name]) => asked === undefined || asked === name)
    .map(([name, held]): Counts => {
      const nodes = held
        .map(([node, keys]) => [node, keys.size, typeof key === "string" && keys.has(key)] as const)
        .toSorted((one, other) => Number(other[2]) - Number(one[2]))
      return {
        name,
        entries: nodes.reduce((sum, [, entries]) => sum + entries, 0),
        counted: nodes.length,
        nodes: asked === undefined ? [] : nodes.slice(0, fitting(nodes, maxNodesLength).count)
      }
    })
  return `{"presences":[${fitting(presences, maxPayload - 16).text}]}`
}

const isCount = (value: unknown): boolean => Number.isSafeInteger(value) && (value as number) >= 0

const isNode = (value: unknown): boolean =>
  Array.isArray(value) && typeof value[0] === "string" && isCount(value[1]) && typeof value[2] === "boolean"

const isCounts = (value: unknown): value is Counts =>
  isReadonlyObject(value) &&
  typeof value["name"] === "string" &&
  isCount(value["entries"]) &&
  isCount(value["counted"]) &&
  Array.isArray(value["nodes"]) &&
  value["nodes"].every(isNode)

/** Decodes the answer to a question. Returns `undefined` if it is invalid. Ignores fields of later versions. */
export const decodeCounts = (text: string): ReadonlyArray<Counts> | undefined => {
  const report = parseReport(text)
  if (!isReadonlyObject(report)) return undefined
  const { presences = [] } = report
  return Array.isArray(presences) && presences.every(isCounts) ? presences : undefined
}
