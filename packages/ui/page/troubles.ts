/** Lists the problems that the server has found in the figures. */
import type { Figures, Trouble } from "../src/internal/update.ts"
import { list, type Part } from "./words.ts"

interface Wording {
  readonly headline: ReadonlyArray<Part>
  readonly what: ReadonlyArray<Part>
}

interface Listed extends Wording {
  readonly key: string
  readonly isBad: false
  readonly nodes: ReadonlyArray<string>
  readonly since: number
  readonly remedy: ReadonlyArray<Part>
}

/** More problems of one kind than this are merged into one, if they have rows that the reader can look up. */
const maxApart = 2

/** Collects the fixes of several problems, without duplicates. */
const remedyOf = (troubles: ReadonlyArray<Trouble>): ReadonlyArray<Part> =>
  [...new Set(troubles.map(({ fix }) => fix))]
    .join(" ")
    .split(/(handlerError|\w+\(\))/)
    .map((piece, index) => (index % 2 === 0 ? piece : { code: piece }))

/** The nodes that a problem is about, or that its text names. */
const nodesOf = ({ detail, nodes }: Trouble): ReadonlyArray<string> => [
  ...nodes,
  ...detail.flatMap((part) => (typeof part !== "string" && "name" in part ? part.name : []))
]

/** What the page calls a node that has a problem of this kind. */
export const nodeStates = { overloaded: "overloaded", overdue: "not reporting" } as const

const mergedKinds = ["overloaded", "overdue", "failing", "dropping"] as const

const merged = (kind: (typeof mergedKinds)[number], names: ReadonlyArray<string>): Wording => {
  const keys = list(names, 3, (key) => ({ key }))
  if (kind === "overloaded" || kind === "overdue") {
    const state = nodeStates[kind]
    return { headline: [`${names.length} nodes are ${state}`], what: [...list(names), ` are ${state}.`] }
  }
  return kind === "failing"
    ? { headline: [`Calls to ${names.length} names are failing`], what: ["Calls to ", ...keys, " are failing."] }
    : { headline: [`${names.length} sets of topics are dropping messages`], what: [...keys, " are dropping messages."] }
}

/** Lists the problems that the figures reveal, in their order of priority for the headline. */
export const troubleProblems = (troubles: ReadonlyArray<Trouble>): ReadonlyArray<Listed> =>
  [...Map.groupBy(troubles, ({ kind }) => kind)].flatMap(([kind, found]): ReadonlyArray<Listed> => {
    const mergedKind = mergedKinds.find((each) => each === kind)
    if (found.length <= maxApart || mergedKind === undefined) {
      return found.map((each) => {
        const { detail: what, headline, name, since } = each
        return {
          key: `${kind} ${name} ${each.fix}`,
          isBad: false,
          nodes: nodesOf(each),
          since,
          headline,
          what,
          remedy: remedyOf([each])
        }
      })
    }
    const names = found.map(({ name }) => name)
    const since = Math.min(...found.map((each) => each.since))
    return [
      {
        key: kind,
        isBad: false,
        nodes: found.flatMap(nodesOf),
        since,
        remedy: remedyOf(found),
        ...merged(mergedKind, names)
      }
    ]
  })

/** The problem of a node, a call or a set of topics, if it has one. */
export const troubleOf = ({ troubles }: Figures, name: string): Trouble | undefined =>
  troubles.find((each) => each.name === name)
