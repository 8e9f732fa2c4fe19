import type { SimNode } from "../node.ts"
import type { Knowledge } from "./knowledge.ts"
import type { Plan } from "./plan.ts"
import { type Limit, promised } from "./promise.ts"

type Pair = readonly [SimNode, SimNode]

/** The pairs of running nodes that have no link. */
export interface MissingLinks {
  /** A pair that the promise demands within its basic time. */
  readonly soon: Pair | undefined
  /** A pair that it demands at all, which may take a long search. */
  readonly eventually: Pair | undefined
  /** The limits that excuse the other pairs. */
  readonly limits: ReadonlyArray<Limit>
}

/** How a node finds another: soon, by a long search, never because of a limit, or never because they have not met. */
type Way = "soon" | "eventually" | Limit | undefined

const wayOf = (knowledge: Knowledge, node: SimNode, other: SimNode): Way => {
  const last = knowledge.lastEvent(node, other)
  const isListed = knowledge.lists(node, other)
  if (last === undefined && !isListed) return undefined
  const obstacle = knowledge.obstacle(node, other)
  if (obstacle !== undefined || last === undefined || isListed) return obstacle ?? "soon"
  const isLatest = last._tag !== "Down" || knowledge.lostAddresses(node, last.at) <= promised.latestAddresses
  return knowledge.forgetting(node, other, last) ?? (isLatest ? "soon" : "eventually")
}

const isLimit = (way: Way): way is Limit => way !== undefined && way !== "soon" && way !== "eventually"

/** Compares the links of the running nodes with those that the promise demands. */
export const missingLinks = (plan: Plan, knowledge: Knowledge, nodes: ReadonlyArray<SimNode>): MissingLinks => {
  const [linked, unlinked]: [Array<Pair>, Array<Pair>] = [[], []]
  nodes.forEach((a, index) => {
    for (const b of nodes.slice(index + 1)) (knowledge.areLinked(a, b) ? linked : unlinked).push([a, b])
  })
  if (unlinked.length === 0) return { soon: undefined, eventually: undefined, limits: [] }
  const obstacles = ([a, b]: Pair) => [knowledge.obstacle(a, b), knowledge.obstacle(b, a)]
  const possible = unlinked.filter((pair) => obstacles(pair).includes(undefined))
  const limits = unlinked.filter((pair) => !possible.includes(pair)).flatMap(obstacles) as Array<Limit>
  if (plan.options !== "default") {
    const soon = possible.find((pair) => isListedPair(plan, knowledge, pair))
    return { soon, eventually: soon, limits: possible.length > 0 ? [...limits, "options"] : limits }
  }
  const ways = possible.map(([a, b]) => [wayOf(knowledge, a, b), wayOf(knowledge, b, a)])
  const demanded = (...counted: ReadonlyArray<Way>): Pair | undefined => {
    const known = possible.filter((_, index) => ways[index]?.some((way) => counted.includes(way)))
    const groupOf = groups(nodes, [...linked, ...known])
    return possible.find(([a, b]) => groupOf.get(a) === groupOf.get(b))
  }
  return {
    soon: demanded("soon"),
    eventually: demanded("soon", "eventually"),
    limits: [...limits, ...ways.flat().filter(isLimit)]
  }
}

/**
 * Whether a pair has to be linked without peer exchange, or with `onRemoved: "disconnect"`. In the second case, either
 * node disconnects the other unless it lists it. An answer that is partial lists no pair for long enough.
 */
const isListedPair = (plan: Plan, knowledge: Knowledge, [a, b]: Pair): boolean => {
  if (plan.sources.some((source) => "records" in source && source.records < plan.size)) return false
  const dials = (one: SimNode, other: SimNode): boolean =>
    knowledge.lists(one, other) && knowledge.obstacle(one, other) === undefined
  return (
    (dials(a, b) || dials(b, a)) && (plan.options !== "disconnect" || (knowledge.lists(a, b) && knowledge.lists(b, a)))
  )
}

/** A number for each node, which is the same for nodes that a chain of these pairs connects. */
const groups = (nodes: ReadonlyArray<SimNode>, pairs: ReadonlyArray<Pair>): ReadonlyMap<SimNode, number> => {
  const groupOf = new Map(nodes.map((node) => [node, node.host]))
  for (const [a, b] of pairs) {
    const [kept, merged] = [groupOf.get(a) as number, groupOf.get(b)]
    if (kept !== merged) for (const [node, group] of groupOf) if (group === merged) groupOf.set(node, kept)
  }
  return groupOf
}
