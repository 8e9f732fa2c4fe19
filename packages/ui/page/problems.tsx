/** The list of problems, each with its cause and its fix. */
import type { VNode } from "preact"
import { useState } from "preact/hooks"
import type { Problem } from "./judge.ts"
import type { Known } from "./known.ts"
import { Foreign, Sentence, ShowAll } from "./parts.tsx"
import { useShown } from "./shown.ts"
import { count, timeOfDay, when } from "./words.ts"

/** The number of problems that are shown until the reader asks for all. */
const fewProblems = 5

/** A problem that the server finds within this many milliseconds of watching has probably begun before. */
const findingTime = 10_000

const sinceOf = ({ absent, since }: Problem, { at, watchedSince }: Known): ReadonlyArray<string> => {
  if (since === undefined) return []
  const isEvent = absent !== undefined && absent.was !== "never"
  const isEarly = !isEvent && since >= watchedSince && since < watchedSince + findingTime
  const mayBeOlder = isEarly || absent?.mayBeOlder === true
  return [`since ${when(since, at)}${mayBeOlder ? " or earlier" : ""}`]
}

const Item = ({ problem }: { readonly problem: Problem }): VNode => {
  const { absent, isBad, isNotice, remedy, what, when: between = [], why } = problem
  const last = what.at(-1)
  const stop = typeof last === "string" && last.endsWith(".") ? [] : ["."]
  const about = [
    ...sinceOf(problem, useShown().known),
    ...(absent === undefined || absent.sources.length === 0 ? [] : [`found by ${absent.sources.join(", ")}`]),
    ...(absent?.nextTryAt === undefined ? [] : [`next attempt at ${timeOfDay(absent.nextTryAt)}`])
  ]
  return (
    <li class={isBad ? "bad" : isNotice ? "notice" : "soft"}>
      <p>
        <Sentence parts={[...what, ...(why === undefined ? stop : [": ", ...between, { text: why }])]} />
      </p>
      {remedy !== undefined && (
        <p class="do">
          <Sentence parts={remedy} />
        </p>
      )}
      {about.length > 0 && (
        <p class="more">
          <Foreign text={about.join(" · ")} />
        </p>
      )}
    </li>
  )
}

export const Problems = ({
  id,
  problems
}: {
  readonly id?: string
  readonly problems: ReadonlyArray<Problem>
}): VNode | null => {
  const [showsAll, setShowsAll] = useState(false)
  if (problems.length === 0) return null
  return (
    <div id={id} class="problems">
      <ul aria-label="Problems">
        {(showsAll ? problems : problems.slice(0, fewProblems)).map((problem) => (
          <Item key={problem.key} problem={problem} />
        ))}
      </ul>
      {problems.length > fewProblems && (
        <p class="rest">
          <ShowAll all={count(problems.length, "problem")} isOn={showsAll} onChange={setShowsAll} />
        </p>
      )}
    </div>
  )
}
