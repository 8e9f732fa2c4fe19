/** Compares the two builds of a run with `--against`. */
import { median } from "@gc/harness/statistics"
import { oldName } from "../builds.ts"
import type { Section } from "../section.ts"
import { ratioOf } from "./statistics.ts"
import { format, spreadText, type Table } from "./tables.ts"

/** The ratios of this build to the other one, for all measurements that both have. */
export const changeTable = (sections: ReadonlyArray<Section>): Table => {
  const all = sections.flatMap(({ measurements }) => measurements)
  const rows = all.flatMap((now) => {
    const { contestant: subject, section, unit, what } = now
    const before = all.find(
      (one) => one.contestant === oldName(subject) && one.section === section && one.unit === unit && one.what === what
    )
    return ratioOf(now, before, { what, likeForLike: "" }).map(({ spread, value }) => [
      what,
      subject,
      unit,
      format(median(before?.samples ?? [])),
      format(median(now.samples)),
      format(value),
      spreadText(spread)
    ])
  })
  return { columns: ["what", "of", "unit", "old", "new", "new/old", "min..max"], rows }
}
