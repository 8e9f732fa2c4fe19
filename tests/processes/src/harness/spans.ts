/** Spans of time, on the clock of `@gc/harness/clock`, in which processes run a job that only one should run. */

/** A span of time. `to` is `Infinity` while it lasts. */
export interface Span {
  readonly from: number
  readonly to: number
}

/** The total time within a span in which the number of running processes meets a condition. */
export const timeWith = (
  spans: ReadonlyArray<Span>,
  counts: (running: number) => boolean,
  { from, to }: Span
): number => {
  const edges = spans.flatMap((span) => [span.from, span.to]).filter((at) => at > from && at < to)
  const marks = [from, ...edges.toSorted((a, b) => a - b), to]
  let sum = 0
  for (const [index, start] of marks.slice(0, -1).entries()) {
    const running = spans.filter((span) => span.from <= start && span.to > start).length
    if (counts(running)) sum += (marks[index + 1] ?? start) - start
  }
  return sum
}
