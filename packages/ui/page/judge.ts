import type { Absent, Difference, Job } from "../src/internal/update.ts"
import { differenceOf, hasView, type Known } from "./known.ts"
import { nodeStates, troubleOf, troubleProblems } from "./troubles.ts"
import { asSentence, byName, count, list, type Part, when } from "./words.ts"

/** A problem of the cluster, with its cause and remedy. */
export interface Problem {
  readonly key: string
  /** Whether somebody has to act. Other problems may pass by themselves. */
  readonly isBad: boolean
  /** Set if it only states a fact, and is no reason for concern yet. */
  readonly isNotice?: true
  /** The nodes in whose details it is listed. */
  readonly nodes: ReadonlyArray<string>
  readonly what: ReadonlyArray<Part>
  /** The page's headline, if this is the first problem and nothing is wrong with the members. */
  readonly headline?: ReadonlyArray<Part>
  /** Says between which two nodes the cause was observed. The page shows it before `why`. */
  readonly when?: ReadonlyArray<Part>
  readonly why?: string
  readonly remedy?: ReadonlyArray<Part>
  readonly since?: number
  readonly absent?: Absent
}

/**
 * The members that run one version of the app, and the time at which the newest of them started. The version is empty
 * for members that don't report one.
 */
interface Version {
  readonly version: string
  readonly names: ReadonlyArray<string>
  readonly startedAt: number
}

/** Two nodes of which at least one does not see the other. */
interface Pair {
  readonly a: string
  readonly b: string
  readonly aIsBlind: boolean
  readonly bIsBlind: boolean
  /** Whether one of them is known to see the other. */
  readonly isOneWay: boolean
}

type Level = "ok" | "soft" | "bad" | "none"

/** The state of a cluster, as the page describes it. */
export interface Judgement {
  readonly level: Level
  /** The state in one sentence. */
  readonly verdict: ReadonlyArray<Part>
  /** Which nodes are up and see each other, if the verdict is about something else. */
  readonly aside: ReadonlyArray<Part>
  readonly problems: ReadonlyArray<Problem>
  readonly notices: ReadonlyArray<Problem>
  /** The members. */
  readonly names: ReadonlyArray<string>
  /** Groups of nodes that are connected by pairs that see each other, the largest first. */
  readonly groups: ReadonlyArray<ReadonlyArray<string>>
  /** All pairs that do not see each other. */
  readonly blind: ReadonlyArray<Pair>
  /** The pairs that do not see each other although they are in the same group, so other nodes still connect them. */
  readonly broken: ReadonlyArray<Pair>
  /** For each node, the number of nodes that do not see it. */
  readonly unseenBy: ReadonlyMap<string, number>
  /** For each node, the number of nodes that wait for a reply from it. It is 0 if only the page's server does. */
  readonly silent: ReadonlyMap<string, number>
  /** Whether it is known for all members how they see each other. */
  readonly isComplete: boolean
  /** The running versions, beginning with that of the node that started last. */
  readonly versions: ReadonlyArray<Version>
}

/** Whether this difference means that a node does not see the other. */
export const isBlind = (how: Difference | undefined): boolean => how === "unseen" || how === "unreachable"

const add = (counts: Map<string, number>, name: string): void => void counts.set(name, (counts.get(name) ?? 0) + 1)

/** The connected components of a graph. */
const componentsOf = (
  names: ReadonlyArray<string>,
  areLinked: (a: string, b: string) => boolean
): ReadonlyArray<ReadonlyArray<string>> => {
  const left = new Set(names)
  const components: Array<ReadonlyArray<string>> = []
  for (const name of names) {
    if (!left.delete(name)) continue
    const component = [name]
    for (const each of component) {
      for (const other of left) {
        if (!areLinked(each, other)) continue
        left.delete(other)
        component.push(other)
      }
    }
    components.push(component.toSorted(byName))
  }
  return components.toSorted((a, b) => b.length - a.length || byName(a[0] ?? "", b[0] ?? ""))
}

const versionsOf = ({ nodes }: Known): ReadonlyArray<Version> =>
  [...Map.groupBy(nodes, ([, { version = "" }]) => version)]
    .map(([version, members]) => ({
      version,
      names: members.map(([name]) => name),
      startedAt: Math.max(...members.map(([, { startedAt }]) => startedAt))
    }))
    .toSorted((a, b) => b.startedAt - a.startedAt)

const remedyOf = ({ remedy }: { readonly remedy?: string }): Pick<Problem, "remedy"> =>
  remedy === undefined ? {} : { remedy: [{ text: asSentence(remedy) }] }

/** Why one of two nodes cannot connect to the other, as that node reports it. */
const obstacleBetween = ({ views }: Known, pairs: ReadonlyArray<Pair>): Pick<Problem, "when" | "why" | "remedy"> => {
  for (const { a, b } of pairs) {
    for (const [from, to] of [
      [a, b],
      [b, a]
    ] as const) {
      const found = views.get(from)?.obstacles?.[to]
      if (found === undefined) continue
      return {
        when: ["when ", { name: from }, " connects to ", { name: to }, ", "],
        why: found.why,
        ...remedyOf(found)
      }
    }
  }
  return {}
}

const splitProblem = (
  known: Known,
  { blind, broken, groups, isComplete }: Pick<Judgement, "blind" | "broken" | "groups" | "isComplete">
): Problem => {
  const isOneWay = blind.some(({ aIsBlind, bIsBlind }) => !(aIsBlind && bIsBlind))
  const [first = [], ...others] = groups.slice(0, 4)
  const verb = isOneWay ? "no two-way link to " : "no link to "
  const rest = others.flatMap((group, index): ReadonlyArray<Part> => [index === 0 ? verb : ", or to ", ...list(group)])
  return {
    key: "split",
    nodes: groups.flat(),
    isBad: true,
    what: [...list(first), first.length === 1 ? " has " : " have ", ...rest],
    remedy: [
      "Check the routes and firewalls between them, and make sure that discovery lists every node on each " +
        "side. You don't need to restart any node."
    ],
    ...(broken.length === 0 && isComplete && { why: "the nodes on each side can still see each other." }),
    ...obstacleBetween(known, blind)
  }
}

const pairVerdict = ({ a, aIsBlind, b, bIsBlind, isOneWay }: Pair): ReadonlyArray<Part> => {
  if (aIsBlind && bIsBlind) return [{ name: a }, " and ", { name: b }, " do not see each other"]
  const [from, to] = aIsBlind ? [a, b] : [b, a]
  return [{ name: from }, " does not see ", { name: to }, ...(isOneWay ? [", although that node sees it"] : [])]
}

const pairProblem = (known: Known, pair: Pair): Problem => ({
  key: `pair ${pair.a} ${pair.b}`,
  nodes: [pair.a, pair.b],
  isBad: true,
  what: pairVerdict(pair),
  remedy: [
    "Look for something that affects only these two nodes, such as a firewall rule, a route or the address that " +
      "one of them advertises."
  ],
  ...obstacleBetween(known, [pair])
})

const absentProblem = ([name, absent]: readonly [string, Absent]): Problem => ({
  key: `absent ${name}`,
  nodes: [name],
  isBad: absent.was !== "left",
  what: [{ name }, absent.was === "never" ? " cannot join" : absent.was === "left" ? " left" : " is down"],
  why: absent.why,
  ...remedyOf(absent),
  since: absent.since,
  absent
})

/** The nodes of which nothing is known, because the server behind the page can't reach them, and no other node sees them. */
const lostProblems = (lost: ReadonlyArray<readonly [string, Absent]>): ReadonlyArray<Problem> => {
  const [first] = lost
  if (first === undefined) return []
  const names = lost.map(([name]) => name)
  const remedy = [
    "Check the network between this page's server and the nodes, and whether their machines and processes are running."
  ]
  const what = ["The state of ", ...list(names), " is unknown"]
  const why = `${names.length === 1 ? "" : "for example, "}${first[1].why}`
  return [{ key: "lost", nodes: names, isBad: false, what, why, remedy }]
}

const silentProblems = (silent: ReadonlyMap<string, number>, others: number): ReadonlyArray<Problem> => {
  const names = [...silent.keys()].toSorted(byName)
  const shared = {
    isBad: false,
    remedy: ["Check whether the process is paused or overloaded, and whether its machine and the network are up."]
  }
  if (names.length > 2) {
    const counts = [...silent.values()]
    const who = counts.every((by) => by >= others)
      ? "none of the other nodes get a"
      : counts.every((by) => by > 0)
        ? "some nodes get no"
        : "this page or some nodes get no"
    const why = `${who} response from them.`
    return [{ ...shared, key: "silent", nodes: names, what: [...list(names), " are silent"], why }]
  }
  return names.map((name) => {
    const by = silent.get(name) ?? 0
    const who = by === 0 ? "this page" : `${by} of ${count(others, "other node")}`
    const why = `${who} ${by <= 1 ? "gets" : "get"} no response from it.`
    return { ...shared, key: `silent ${name}`, nodes: [name], what: [{ name }, " is silent"], why }
  })
}

/** The members that others see, but to which the server behind the page can't connect. */
const unaskedProblems = ({ nodes, views }: Known, silent: ReadonlyMap<string, number>): ReadonlyArray<Problem> => {
  const found = [...views].filter(([name, { error }]) => error !== undefined && nodes.has(name) && !silent.has(name))
  const [first] = found
  if (first === undefined) return []
  const [, view] = first
  const names = found.map(([name]) => name).toSorted(byName)
  const what = [...list(names), ` ${names.length === 1 ? "is" : "are"} not responding to this page's queries`]
  const why = `${found.every(([, { error }]) => error === view.error) ? "" : "for example, "}${view.error}`
  return [{ key: "unasked", nodes: names, isBad: false, what, why, ...remedyOf(view) }]
}

/**
 * Says that the last candidate of a job has left. No node knows whether the job was meant to go with it. The time is that at which
 * the node withdrew, which can be well before it left.
 */
const departureOf = (name: string, { node, since }: NonNullable<Job["departure"]>, now: number): Problem => ({
  key: `job ${name}`,
  isBad: false,
  nodes: [node],
  headline: ["The job ", { text: name }, " has no candidate"],
  what: [
    "No node has run the job ",
    { text: name },
    ` since ${when(since, now)}, and its last candidate, `,
    { name: node },
    ", has left"
  ]
})

/** The jobs whose last candidate has only just left. */
const noticesOf = ({ at, jobs }: Known): ReadonlyArray<Problem> =>
  [...jobs].flatMap(([name, { departure, leaderless }]) =>
    departure === undefined || leaderless !== undefined ? [] : [{ ...departureOf(name, departure, at), isNotice: true }]
  )

/** The jobs that nobody runs, beginning with those whose last candidate has crashed. */
const jobProblems = ({ at, jobs }: Known): ReadonlyArray<Problem> =>
  [...jobs]
    .flatMap(([name, { candidates, departure, leaderless }]): ReadonlyArray<Problem> => {
      if (leaderless === undefined) return []
      if (departure !== undefined) {
        const remedy = [
          "Start a node that is a candidate for this job, unless you have removed or renamed it. ",
          `This warning expires by ${when(departure.expiresAt, at)}.`
        ]
        return [{ ...departureOf(name, departure, at), remedy }]
      }
      const { lost, since } = leaderless
      const headline = ["The job ", { text: name }, " has no leader"]
      const shared = { key: `job ${name}`, since, headline }
      if (lost.length === 0) {
        const what = [...headline, `, although it has ${count(candidates.length, "candidate")}`]
        const remedy = [
          "Check the candidates' logs, and the job's ",
          { code: "settle" },
          " and ",
          { code: "minMembers" },
          " options."
        ]
        return [{ ...shared, isBad: false, nodes: candidates, what, remedy }]
      }
      const what = [...headline, ", because its last candidate, ", ...list(lost), ", is gone"]
      return [{ ...shared, isBad: true, nodes: lost, what, remedy: ["Start a node that is a candidate for this job."] }]
    })
    .toSorted((a, b) => Number(b.isBad) - Number(a.isBad))

const failureProblems = ({ jobs }: Known): ReadonlyArray<Problem> =>
  [...jobs].flatMap(([name, { failure }]): ReadonlyArray<Problem> => {
    if (failure === undefined) return []
    const { detail: what, fix, headline, nodes } = failure
    return [{ key: `failingJob ${name}`, nodes, isBad: false, headline, what, remedy: [fix] }]
  })

/** The sources of the page's own discovery that are failing. While nodes are visible, they lead the page to the others. */
const sourceProblems = ({ failingSources, nodes }: Known): ReadonlyArray<Problem> =>
  failingSources.map(({ remedy, since, source, why }) => ({
    key: `source ${source}`,
    nodes: [],
    isBad: false,
    ...(nodes.size > 0 && { isNotice: true }),
    headline: ["This page's discovery is failing"],
    what: ["This page may miss nodes, because its discovery source ", { text: source }, " is failing"],
    why: `${why}.`,
    ...remedyOf({ remedy }),
    since
  }))

const haveAllLeft = ({ absent, nodes }: Known): boolean => {
  const former = [...absent.values()].filter(({ was }) => was !== "never")
  return nodes.size === 0 && former.length > 0 && former.every(({ was }) => was === "left")
}

const emptyCluster: Problem = {
  key: "empty",
  nodes: [],
  isBad: true,
  what: ["No node is running, because all of them were stopped"],
  remedy: ["Start the nodes again, unless you have shut the cluster down on purpose."]
}

/** The jobs that run on several nodes at once. */
const rivalProblems = ({ jobs }: Known): ReadonlyArray<Problem> =>
  [...jobs]
    .filter(([, { leaders }]) => leaders.length > 1)
    .map(([name, { leaders }]) => ({
      key: `leaders ${name}`,
      nodes: leaders,
      isBad: true,
      headline: ["The job ", { text: name }, ` has ${leaders.length} leaders`],
      what: ["The job ", { text: name }, " runs on ", ...list(leaders), " at the same time"],
      remedy: ["All but one of them stop once they see each other."]
    }))

/** The verdict on members among which nothing is known to be wrong. */
const calmVerdictOf = (known: Known, names: ReadonlyArray<string>, isComplete: boolean): ReadonlyArray<Part> => {
  const unasked = names.filter((name) => known.views.get(name)?.error !== undefined)
  if (unasked.length > 0) {
    const who = unasked.length <= 2 ? list(unasked) : [`${unasked.length} of them`]
    const what = unasked.length === 1 ? " sees the others" : " see each other"
    return [`${names.length} nodes are up, but it is unknown whether `, ...who, what]
  }
  if (!known.isSettled || !isComplete) return [`Checking ${count(names.length, "node")}`]
  if (names.length === 1) return ["Only one node is up"]
  return [
    names.length === 2 ? "Both nodes are up and see each other" : `All ${names.length} nodes are up and see each other`
  ]
}

const verdictOf = (
  known: Known,
  {
    broken,
    groups,
    isComplete,
    names,
    silent
  }: Pick<Judgement, "broken" | "groups" | "isComplete" | "names" | "silent">,
  absent: ReadonlyMap<string, Absent>
): ReadonlyArray<Part> => {
  const total = names.length + absent.size
  const gone = [...absent].filter(([, { was }]) => was !== "left")
  const [largest = [], second = []] = groups
  const unknown = gone.filter(([, { was }]) => was === "unknown").length
  if (unknown > 0 && gone.every(([name]) => known.checking.includes(name))) return [`Checking ${count(total, "node")}`]
  if (names.length === 0) {
    if (haveAllLeft(known)) return ["All nodes have left"]
    if (total === 0) return [known.isSearching ? "Looking for nodes" : "No nodes have been found yet"]
    return [unknown > 0 ? "This page can't reach any node" : "No nodes are responding"]
  }
  if (groups.length === 2 && second.length === 1 && largest.length > 1) {
    return [{ name: second[0] ?? "" }, ` is cut off from the ${count(largest.length, "other node")}`]
  }
  if (groups.length > 4) return [`The cluster is split into ${groups.length} parts`]
  if (groups.length > 1) {
    const sizes = groups.map((group) => group.length)
    return [
      `The cluster is split into groups of ${sizes.slice(0, -1).join(", ")} and ${sizes.at(-1)} nodes that do ` +
        "not see each other"
    ]
  }
  if (unknown > 0) return [`${names.length} of ${total} nodes are up; the state of ${unknown} is unknown`]
  const [one] = gone
  if (one !== undefined && gone.length === 1) {
    const [name, { was }] = one
    return [`${names.length} of ${total} nodes are up; `, { name }, was === "never" ? " cannot join" : " is down"]
  }
  if (gone.length > 1) return [`${gone.length} of ${total} nodes are missing`]
  const [pair] = broken
  if (pair !== undefined) {
    return broken.length === 1 ? pairVerdict(pair) : [`${count(broken.length, "pair")} of nodes do not see each other`]
  }
  if (absent.size > 0) {
    const [name = ""] = absent.keys()
    return [
      `${names.length} of ${total} nodes are up; `,
      ...(absent.size === 1 ? [{ name }] : [`${absent.size}`]),
      " left"
    ]
  }
  const [quiet] = silent.keys()
  if (quiet !== undefined) {
    return silent.size === 1 ? [{ name: quiet }, " is silent"] : [`${silent.size} of ${total} nodes are silent`]
  }
  return calmVerdictOf(known, names, isComplete)
}

/** Says what keeps the page from giving the all-clear, although it is no problem yet. A job has no leader while a deploy moves it. */
const pendingOf = ({ checking, jobs }: Known): ReadonlyArray<Part> | undefined => {
  if (checking.length > 0) return ["Checking ", ...list(checking.toSorted(byName), 2)]
  const [first, ...others] = [...jobs].filter(([, { leaders }]) => leaders.length === 0)
  if (first === undefined) return undefined
  if (others.length > 0) return [`${others.length + 1} jobs are waiting for a leader`]
  const [name, { departure }] = first
  return ["The job ", { text: name }, departure === undefined ? " is waiting for a leader" : " has no candidate"]
}

const isUnknown = ({ was }: Absent): boolean => was === "unknown"

/** Derives the judgement from the state. */
export const judge = (known: Known): Judgement => {
  const { absent: all, nodes, views } = known
  const names = [...nodes.keys()].toSorted(byName)
  // A node that has left, and that no discovery lists, is not missing.
  const isMissing = ([name, { sources, was }]: readonly [string, Absent]) =>
    !nodes.has(name) && (was !== "left" || sources.length > 0)
  const absent = new Map([...all].filter(isMissing).toSorted(([a], [b]) => byName(a, b)))
  const blind: Array<Pair> = []
  const unlinked = new Set<string>()
  const [unseenBy, silent] = [new Map<string, number>(), new Map<string, number>()]
  for (const name of names) if (views.get(name)?.isSilent) silent.set(name, 0)
  let isComplete = names.every((name) => hasView(known, name)) && ![...absent.values()].some(isUnknown)
  names.forEach((a, index) => {
    for (const b of names.slice(index + 1)) {
      const [ofB, ofA] = [differenceOf(known, a, b), differenceOf(known, b, a)]
      if (ofB === undefined && ofA === undefined) continue
      if (ofB === "unknown" || ofA === "unknown") isComplete = false
      const [aIsBlind, bIsBlind] = [isBlind(ofB), isBlind(ofA)]
      if (aIsBlind || bIsBlind) {
        blind.push({ a, b, aIsBlind, bIsBlind, isOneWay: ofB === undefined || ofA === undefined })
        unlinked.add(`${a}\n${b}`).add(`${b}\n${a}`)
      }
      if (aIsBlind) add(unseenBy, b)
      if (bIsBlind) add(unseenBy, a)
      if (ofB === "suspect") add(silent, b)
      if (ofA === "suspect") add(silent, a)
    }
  })
  const groups = componentsOf(names, (a, b) => !unlinked.has(`${a}\n${b}`))
  const groupOf = new Map(groups.flatMap((group, index) => group.map((name) => [name, index] as const)))
  const broken = blind.filter(({ a, b }) => groupOf.get(a) === groupOf.get(b))

  const absences = [...absent].filter(([, each]) => !isUnknown(each)).map(absentProblem)
  const lost = [...absent].filter(([name, each]) => isUnknown(each) && !known.checking.includes(name))
  const pairs: ReadonlyArray<Problem> =
    broken.length <= 4
      ? broken.map((pair) => pairProblem(known, pair))
      : [
          {
            key: "pairs",
            nodes: broken.flatMap(({ a, b }) => [a, b]),
            isBad: true,
            what: [`${count(broken.length, "pair")} of nodes do not see each other`],
            why: "each pair is marked below, under “Which nodes see each other”.",
            remedy: ["If the marks fill a row or a column, check that node. If they are scattered, check the network."]
          }
        ]
  // A silent node's reports are overdue as well, which isn't worth a second problem.
  const troubles = troubleProblems(
    known.figures.troubles.filter(({ kind, name }) => kind !== "overdue" || !silent.has(name))
  )
  const sources = sourceProblems(known)
  const problems: ReadonlyArray<Problem> = [
    ...(haveAllLeft(known) ? [emptyCluster] : []),
    ...(groups.length > 1 ? [splitProblem(known, { blind, broken, groups, isComplete })] : []),
    ...absences.filter(({ isBad }) => isBad),
    ...pairs,
    ...lostProblems(lost),
    ...sources.filter(({ isNotice }) => !isNotice),
    ...silentProblems(silent, names.length - 1),
    ...rivalProblems(known),
    ...jobProblems(known),
    ...troubles,
    ...failureProblems(known),
    ...absences.filter(({ isBad }) => !isBad),
    ...unaskedProblems(known, silent)
  ]
  const isKnown = names.length > 0 && known.isSettled && isComplete
  const pending = pendingOf(known)
  const calm = isKnown && pending === undefined ? "ok" : "none"
  const level = problems.some(({ isBad }) => isBad) ? "bad" : problems.length > 0 ? "soft" : calm
  const found = { names, groups, blind, broken, unseenBy, silent, isComplete }
  const membership = verdictOf(known, found, absent)
  const headline = level === "none" && isKnown ? pending : problems[0]?.headline
  const [verdict, aside] = headline === undefined ? [membership, []] : [headline, isKnown ? membership : []]
  const notices = [...noticesOf(known), ...sources.filter(({ isNotice }) => isNotice)]
  return { ...found, level, problems, notices, verdict, aside, versions: versionsOf(known) }
}

/** The state of a node in a word or two. */
export const stateOf = (known: Known, { silent, unseenBy }: Judgement, name: string): string => {
  const absent = known.nodes.has(name) ? undefined : known.absent.get(name)
  if (absent !== undefined) return { left: "left", never: "cannot join", down: "down", unknown: "unknown" }[absent.was]
  if (silent.has(name)) return "silent"
  const by = unseenBy.get(name)
  if (by !== undefined) return `not seen by ${by}`
  const kind = troubleOf(known.figures, name)?.kind
  if (kind === "overloaded" || kind === "overdue") return nodeStates[kind]
  return known.nodes.get(name)?.isStopping === true ? "stopping" : "up"
}

/** Whether a state from `stateOf` is that of a member without a problem. Stopping is a normal part of a deploy. */
export const isHealthy = (state: string): boolean => state === "up" || state === "stopping"
