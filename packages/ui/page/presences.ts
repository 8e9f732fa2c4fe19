import type { Counts, Presences, Totals } from "../src/internal/update.ts"
import { byId, each, foreign, make, nameButton, put, refresh, sentence } from "./elements.ts"
import { byName, count, list, type Part, plain } from "./words.ts"

/** Milliseconds between two queries. */
const interval = 2_000

/** The maximum number of nodes that the answer to a lookup names. */
const maxNamed = 20

const numberOf = (value: number | undefined): string => value?.toLocaleString("en") ?? "unknown"

const totalOf = ({ counted, entries, members }: Totals): string =>
  `${numberOf(entries)}${entries !== undefined && counted < members ? ` on ${count(counted, "member")}` : ""}`

/** The answer to a lookup, after the key. It never denies a key to a node whose entries are unknown. */
const answerOf = ({ participants }: Counts): ReadonlyArray<Part> => {
  const namesOf = (hasKey: boolean | undefined) =>
    participants.flatMap((member) => (member.hasKey === hasKey ? [member.node] : [])).toSorted(byName)
  const [holders, unknown] = [namesOf(true), namesOf(undefined)]
  if (holders.length + unknown.length === 0) return [" is not on any node."]
  const sure = holders.length > 0 ? [" is on ", ...list(holders, maxNamed)] : []
  const unsure = unknown.length > 0 ? [sure.length > 0 ? ", and" : "", " may be on ", ...list(unknown)] : []
  return [...sure, ...unsure, "."]
}

/** The presences with their counts, and the lookup of a key. They are queried while the page is visible. */
export class PresenceSection {
  readonly #token: string
  #name = ""
  #key = ""
  /** The last answer, and the key that it is about. */
  #last: { readonly found: Presences; readonly key: string } = { found: { all: [] }, key: "" }
  #hasFailed = false
  #shorten = (name: string): string => name
  #stop = new AbortController()

  constructor(token: string) {
    this.#token = token
    const field = byId("key") as HTMLInputElement
    const lookUp = () => {
      this.#key = field.value
      this.#restart()
    }
    byId("find").addEventListener("submit", (event) => {
      event.preventDefault()
      lookUp()
    })
    field.addEventListener("input", () => field.value === "" && lookUp())
    byId("presences").addEventListener("click", ({ target }) => {
      const name = (target as Element).closest("button")?.value
      if (name === undefined) return
      this.#name = name
      this.#restart()
    })
    document.addEventListener("visibilitychange", () => this.#restart())
    this.#restart()
  }

  #restart(): void {
    this.#stop.abort()
    this.#stop = new AbortController()
    if (!document.hidden) void this.#query(this.#stop.signal)
    this.show()
  }

  async #query(signal: AbortSignal): Promise<void> {
    const key = this.#key
    let found: Presences | undefined
    try {
      const headers = { authorization: `Bearer ${this.#token}` }
      const query = new URLSearchParams({ name: this.#name, key }).toString()
      const answer = await fetch(`presences?${query}`, { headers, cache: "no-store", signal })
      if (answer.ok) found = (await answer.json()) as Presences
    } catch {
      // The server does not answer, or another presence or key was chosen.
    }
    if (signal.aborted) return
    this.#hasFailed = found === undefined
    if (found !== undefined) this.#last = { found, key }
    // A presence that appears later does not take the place of the one that is shown.
    this.#name = found?.chosen?.name ?? this.#name
    this.show()
    setTimeout(() => void (signal.aborted || this.#query(signal)), interval)
  }

  show(shorten = this.#shorten): void {
    this.#shorten = shorten
    const { all, chosen } = this.#last.found
    byId("presence").hidden = chosen === undefined
    if (chosen === undefined) return
    this.#showTotals(all, chosen.name)
    this.#showCounts(chosen)
    const key = this.#key
    const isAnswered = key === this.#last.key && chosen.name === this.#name
    const answer = isAnswered ? answerOf(chosen) : [": waiting for a response."]
    refresh(byId("found"), [key, answer], () =>
      key === "" ? [] : ["“", foreign(key), "”", ...sentence(answer, shorten)]
    )
  }

  #showTotals(all: ReadonlyArray<Totals>, chosen: string): void {
    each(
      byId("presences"),
      all,
      ({ name }) => name,
      "tr",
      (totals, row) => {
        const { members, name } = totals
        refresh(row, [totals, name === chosen], () => {
          const attributes = {
            id: `presence:${name}`,
            class: "name",
            value: name,
            "aria-pressed": String(name === chosen)
          }
          return [
            make("td", {}, make("button", attributes, foreign(name))),
            make("td", { class: "number" }, numberOf(members)),
            make("td", { class: "number" }, totalOf(totals))
          ]
        })
      }
    )
  }

  #showCounts({ failure = "", name, participants, seenBy }: Counts): void {
    put(byId("counts-title"), plain(`Members of ${name}`))
    each(
      byId("counts"),
      participants.toSorted((one, other) => byName(one.node, other.node)),
      ({ node }) => node,
      "tr",
      ({ entries, node }, row) => {
        const text = this.#shorten(node)
        row.className = entries === undefined ? "soft" : ""
        refresh(row, [text, entries], () => [
          make("td", {}, nameButton(node, text)),
          make("td", { class: "number" }, numberOf(entries))
        ])
      }
    )
    const source = seenBy === undefined ? `No member has responded. ${failure}` : `As seen by ${this.#shorten(seenBy)}`
    put(
      byId("counts-source"),
      this.#hasFailed ? "These counts are out of date, because the server is not responding." : plain(`${source}.`)
    )
  }
}
