/** The top of the page: the state of the cluster in one sentence, and its problems. */
import type { ComponentChildren, VNode } from "preact"
import { Foreign, Glyph, maxNameLength, Sentence, type Sign } from "./parts.tsx"
import { Problems } from "./problems.tsx"
import { useShown } from "./shown.ts"
import { summaryOf } from "./summary.ts"
import { cut, textOf } from "./words.ts"

export const Heading = ({ children, sign }: { readonly sign: Sign; readonly children: ComponentChildren }): VNode => (
  <div role="status">
    <h1 tabIndex={-1}>
      <Glyph sign={sign} />
      <span>{children}</span>
    </h1>
  </div>
)

export const Headline = (): VNode => {
  const { judgement, known, label } = useShown()
  const { level, notices, problems, verdict } = judgement
  return (
    <>
      <Heading sign={level}>
        {verdict.map((part) =>
          typeof part === "string" ? part : <Foreign text={cut(textOf([part], label), maxNameLength)} />
        )}
      </Heading>
      <p id="summary">
        <Sentence parts={summaryOf(known, judgement)} />
      </p>
      <Problems id="problems" problems={[...problems, ...notices]} />
    </>
  )
}
