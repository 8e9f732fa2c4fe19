import type { ComponentChildren, VNode } from "preact"
import { useRef, useState } from "preact/hooks"
import { maxRows, Order, type Ranked, shorten } from "./order.ts"
import { ShowAll } from "./parts.tsx"
import { useShown } from "./shown.ts"

/** A column after the first. On a phone, the cells of these columns go below the first, each with its title. */
export type Column = readonly [title: string, className?: "trend" | "long" | "wide" | "version"]

export interface Row extends Ranked {
  /** The texts that the filter matches, besides the title. */
  readonly texts?: ReadonlyArray<string>
  readonly cells: ComponentChildren
}

interface TableProps {
  /** The heading of the first column. A card leaves it out, and puts its title there. */
  readonly first?: string
  readonly columns: ReadonlyArray<Column>
  readonly rows: ReadonlyArray<Row>
}

/** A table that shows its problems first, and only a few other rows if it is long. */
export const Table = ({ columns, first, rows }: TableProps): VNode => {
  const { chosen, known } = useShown()
  const [order] = useState(() => new Order())
  const [showsAll, setShowsAll] = useState(false)
  const table = useRef<HTMLTableElement>(null)
  const sorted = order.sort(rows, known.at, table.current?.matches(":hover, :focus-within") ?? false)
  const isLong = rows.length > maxRows
  const titles = Object.fromEntries(columns.map(([title], index) => [`--title-${index + 2}`, JSON.stringify(title)]))
  return (
    <>
      <table ref={table} style={titles}>
        <thead>
          <tr>
            <th scope="col">{first ?? <span class="heard">Name</span>}</th>
            {columns.map(([title, className]) => (
              <th key={title} scope="col" class={className}>
                {title}
              </th>
            ))}
          </tr>
        </thead>
        <tbody>
          {(isLong && !showsAll ? shorten(sorted, chosen?.name) : sorted).map(({ cells, key, tone }) => (
            <tr key={key} class={key === chosen?.name ? `${tone} chosen` : tone}>
              {cells}
            </tr>
          ))}
        </tbody>
      </table>
      {isLong && (
        <p class="rest">
          <span>Problems first, then the busiest.</span>
          <ShowAll all={String(rows.length)} isOn={showsAll} onChange={setShowsAll} />
        </p>
      )}
    </>
  )
}

interface CardProps extends Omit<TableProps, "first"> {
  readonly title: string
  /** The text beside the title. Default: the number of rows. */
  readonly total?: string
  readonly children?: ComponentChildren
}

/** A card with a table of the rows that match the filter. It is hidden if it has no rows at all. */
export const Card = ({ children, columns, rows, title, total = String(rows.length) }: CardProps): VNode | null => {
  const { matches } = useShown()
  if (rows.length === 0) return null
  const matching = rows.filter((row) => matches([row.title, ...(row.texts ?? [])]))
  return (
    <section id={title.toLowerCase()} aria-label={title}>
      <h2>
        {title} <span>{matching.length === rows.length ? total : `${matching.length} of ${rows.length}`}</span>
      </h2>
      {matching.length > 0 ? (
        <Table columns={columns} rows={matching} />
      ) : (
        <p class="rest">No name here matches the filter.</p>
      )}
      {children}
    </section>
  )
}
