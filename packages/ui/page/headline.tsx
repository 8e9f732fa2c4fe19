/** The top of the page: the state of the cluster in one sentence, and each problem with its fix. */
import type { VNode } from "preact"
import type { Problem } from "./judge.ts"
import { Foreign, Glyph, maxNameLength, Sentence } from "./parts.tsx"
import { useShown } from "./shown.ts"
import { summaryOf } from "./summary.ts"
import { cut, list, type Part, textOf, timeOfDay, when } from "./words.ts"

const maxProblems = 5

const Item = ({ problem }: { readonly problem: Problem }): VNode => {
  const { absent, isBad, remedy, since, what, when: between = [], why } = problem
  const { at } = useShown().known
  const last = what.at(-1)
  const stop = typeof last === "string" && last.endsWith(".") ? [] : ["."]
  const about = [
    ...(since === undefined ? [] : [`since ${when(since, at)}`]),
    ...(absent === undefined || absent.sources.length === 0 ? [] : [`found by ${absent.sources.join(", ")}`]),
    ...(absent?.nextTryAt === undefined ? [] : [`next attempt at ${timeOfDay(absent.nextTryAt)}`])
  ]
  return (
    <li class={isBad ? "bad" : "soft"}>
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

/** One line for the problems that don't fit, with the names that they are about. */
const restOf = (problems: ReadonlyArray<Problem>): Problem => {
  const subjects = problems.flatMap(({ what }) => what).filter((part) => typeof part !== "string")
  const parts = new Map<string, Part>()
  for (const part of subjects)
    if ("name" in part || "key" in part) parts.set("name" in part ? part.name : part.key, part)
  const names = list([...parts.keys()], 20, (name) => parts.get(name) ?? "")
  return { key: "more", isBad: problems.some(({ isBad }) => isBad), what: [`And ${problems.length} more: `, ...names] }
}

export const Headline = (): VNode => {
  const { judgement, known, label } = useShown()
  const { level, problems, verdict } = judgement
  const shown =
    problems.length > maxProblems ? [...problems.slice(0, maxProblems), restOf(problems.slice(maxProblems))] : problems
  return (
    <>
      <div role="status">
        <h1>
          <Glyph sign={level} />
          <span>
            {verdict.map((part) =>
              typeof part === "string" ? part : <Foreign text={cut(textOf([part], label), maxNameLength)} />
            )}
          </span>
        </h1>
      </div>
      <p id="summary">
        <Sentence parts={summaryOf(known, judgement)} />
      </p>
      {shown.length > 0 && (
        <ul id="problems" aria-label="Problems">
          {shown.map((problem) => (
            <Item key={problem.key} problem={problem} />
          ))}
        </ul>
      )}
    </>
  )
}
