/** The README's regions `<!-- quoted: NAME -->`, whose figures come from the tables of the page about performance. */
import { fill } from "../reference/regions.mjs"
import { markdown, regionOf, rounded, tablesIn } from "./tables.mjs"

/** Returns a function that reads a cell of a region's table, by the titles of its row and column. */
const cellsOf = (performance, kind, name) => {
  const [[titles, ...rows]] = tablesIn(regionOf(performance, kind, name))
  return (row, column) => {
    const cell = rows.find(([title]) => title === row)?.[titles.indexOf(column, 1)]
    if (!cell) throw new Error(`the README quotes "${row}: ${column}", which the table "${name}" lacks`)
    return cell
  }
}

const factors = { k: 1e3, M: 1e6 }

/** The value of a cell such as "4,400" or "56 k". */
const numberIn = (cell) => {
  const [digits, suffix] = cell.split(" ")
  return Number(digits.replaceAll(",", "")) * (factors[suffix] ?? 1)
}

/** Converts a cell to the unit that is a thousand times as large. */
const thousandthOf = (cell) => rounded((numberIn(cell) / 1_000).toFixed(3))

const comparison = (performance) => {
  const table = (name) => cellsOf(performance, "bench", name)
  const burst = (row) => table("Topics")(row, "burst, per second")
  const calls = (row) => table("Calls and NATS")(row, "calls")
  const callCpu = (row) => table("Calls")(row, "CPU")
  const allPublish = table("Every node publishes")("10 nodes, 1,000 a second", "all CPU, µs").split(" / ")
  const perUser = (column) => table("A topic for each user")("10 nodes: all CPU, µs", column)
  const hit = (row) => thousandthOf(table("Cache")(row, "a hit, all keys alike"))
  const rowOf = (title, cellOf, ...rows) => [title, ...rows.map((row) => row && cellOf(row))]
  return markdown([
    ["", "Effect API", "`@gc/node`", "Redis", "NATS"],
    rowOf("Deliveries per second, in a burst to two nodes", burst, "", "**`@gc/node`**, a topic", "Redis", "NATS"),
    rowOf(
      "The same with a schema",
      burst,
      "**Effect API**, a topic",
      "",
      "Redis with the schema",
      "NATS with the schema"
    ),
    rowOf("Calls per second, 64 at a time", calls, "", "**gc**, `call`", "", "NATS"),
    rowOf("CPU for each call, 100 at a time, µs", callCpu, "**`@gc/rpc`**, TLS", "**`@gc/node`**, TLS", "", ""),
    ["10 nodes share one topic: CPU for each message, µs", "", ...allPublish],
    rowOf("10 nodes, a topic for each user: CPU for each message, µs", perUser, "", "gc", "Redis", ""),
    rowOf("Reading a cached row: CPU, µs", hit, "**`@gc/cache`**", "**`cluster.cache()`**", "A `GET` from Redis", "")
  ])
}

const failures = (performance) => {
  const timeOf = (row) => {
    const millis = cellsOf(performance, "processes", "failures")(row, "Median, ms")
    return numberIn(millis) < 1_000 ? `${millis} ms` : `${thousandthOf(millis)} s`
  }
  const killed = timeOf("A process is killed, until `down`")
  const frozen = timeOf("A process freezes, until `down`")
  return `With the default settings, the other nodes notice a killed process after **${killed}**, and a frozen one after **${frozen}**.`
}

const writers = { comparison, failures }

/** Returns the README with the figures that the page about performance has now. */
export const withQuotes = (readme, performance) => fill(readme, { quoted: (name) => writers[name](performance) })
