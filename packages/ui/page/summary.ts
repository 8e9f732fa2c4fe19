/** The line below the headline: which versions run, and how complete the figures are. */
import type { Judgement } from "./judge.ts"
import type { Known } from "./known.ts"
import { count, cut, duration, type Part } from "./words.ts"

const aboutVersions = ({ at }: Known, { names, versions }: Judgement): ReadonlyArray<Part> => {
  const [newest] = versions
  if (newest === undefined) return []
  const version = newest.version === "" ? "an unspecified version" : { text: cut(newest.version) }
  if (versions.length === 1)
    return newest.version === "" ? [] : [names.length === 1 ? "It runs " : "All run ", version, "."]
  if (versions.length > 2) return [`The nodes run ${versions.length} versions.`]
  const { length } = newest.names
  const ago = `${duration(at - newest.startedAt).long} ago`
  return [
    `${length} of ${names.length} nodes ${length === 1 ? "runs" : "run"} `,
    version,
    `, and ${length === 1 ? "it" : "the last one"} started ${ago}.`
  ]
}

const aboutFigures = (
  { absent, checking, figures, isSettled, jobs }: Known,
  { blind, isComplete, names, silent }: Judgement
): ReadonlyArray<Part> => {
  const measured = new Set(figures.loads.map(({ name }) => name))
  const missing = names.filter((name) => !measured.has(name)).length
  if (names.length === 0) return []
  if (missing === names.length || !isSettled) return ["Waiting for the nodes to report their activity."]
  if (missing > 0) return [`The figures leave out ${count(missing, "node")} without a recent report.`]
  // Calls are counted by their servers, so the figures say nothing about those that get no response.
  if (silent.size > 0 || blind.length > 0 || [...absent.values()].some(({ was }) => was === "down"))
    return figures.calls.length === 0 ? [] : ["The figures leave out calls that failed because a node didn't respond."]
  const hasFailingJob = [...jobs.values()].some(({ failure }) => failure !== undefined)
  const isFlawless = figures.isFlawless && !hasFailingJob && isComplete && checking.length === 0
  return isFlawless ? ["No handlers are failing, and no messages are being dropped."] : []
}

export const summaryOf = (known: Known, judgement: Judgement): ReadonlyArray<Part> => {
  const aside = judgement.aside.length === 0 ? [] : [...judgement.aside, "."]
  return [aside, aboutVersions(known, judgement), aboutFigures(known, judgement)]
    .filter((sentence) => sentence.length > 0)
    .flatMap((sentence, index) => (index === 0 ? sentence : [" ", ...sentence]))
}
