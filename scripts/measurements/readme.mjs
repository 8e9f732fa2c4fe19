/** The README's regions `<!-- quoted: NAME -->`, whose figures come from the tables of the page about performance. */
import { fill } from "../reference/regions.mjs"
import { regionOf, rounded, tablesIn } from "./tables.mjs"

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
  const [gc, redis, nats] = table("Every node publishes")("10 nodes, 1,000 a second", "all CPU, µs").split(" / ")
  const hit = (row) => thousandthOf(table("Cache")(row, "a hit, all keys alike"))
  return [
    `- **gc wins when one node sends a lot.** \`@gc/node\` delivers ${burst("**`@gc/node`**, a topic")} messages a second in a burst to two nodes, where Redis reaches ${burst("Redis")} and NATS ${burst("NATS")}.`,
    `  With 64 calls at a time, it makes ${calls("**gc**, `call`")} a second, and NATS ${calls("NATS")}. Reading a cached row takes ${hit("**`cluster.cache()`**")} µs of CPU time, against ${hit("A `GET` from Redis")} µs from Redis.`,
    "- **[A broker is cheaper](docs/why-gc.md#when-a-broker-is-cheaper) for a steady trickle among many nodes.** If ten nodes publish 1,000 messages a second to one topic,",
    `  each message takes ${gc} µs of CPU time with \`@gc/node\`, ${redis} µs with Redis and ${nats} µs with NATS.`,
    `- **The Effect API costs more than \`@gc/node\`.** With a schema, it delivers ${burst("**Effect API**, a topic")} messages a second, and a call takes ${callCpu("**`@gc/rpc`**, TLS")} µs of CPU time instead of ${callCpu("**`@gc/node`**, TLS")} µs.`
  ].join("\n")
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
