/** The card of the presences, the lookup of a key, and the details of one presence. */
import type { VNode } from "preact"
import { useEffect, useState } from "preact/hooks"
import type { Counts, KeySearch, Presences } from "../src/internal/update.ts"
import { Cell, Name, Sentence, Unanswered } from "./parts.tsx"
import { type Polled, usePolled } from "./polling.ts"
import { useShown } from "./shown.ts"
import { Card, type Row, Table } from "./table.tsx"
import { byName, count, list, type Part } from "./words.ts"

/** The maximum number of nodes that the answer to a lookup names. */
const maxNamed = 20

/** The milliseconds for which the text in the filter has to stay the same before it is looked up. */
const typingDelay = 500

const unopened = "No running node has this presence."

/**
 * Builds the rest of the sentence that says which nodes have a key. It never claims that a node lacks the key if that
 * node's entries are unknown.
 */
const answerOf = ({ participants }: Counts): ReadonlyArray<Part> => {
  const namesOf = (hasKey: boolean | undefined) =>
    participants.flatMap((member) => (member.hasKey === hasKey ? [member.node] : [])).toSorted(byName)
  const [holders, unknown] = [namesOf(true), namesOf(undefined)]
  const sure = holders.length > 0 ? [" is on ", ...list(holders, maxNamed)] : []
  const unsure = unknown.length > 0 ? [sure.length > 0 ? ", and" : "", " may be on ", ...list(unknown)] : []
  return [...sure, ...unsure, "."]
}

/** Builds the rest of the sentence about a key that hasn't been found. */
const outcomeOf = ({ answer, failure }: Polled<KeySearch>): string => {
  if (failure !== undefined) return ` cannot be looked up. ${failure}`
  if (answer === undefined) return " is being looked up."
  const { omitted, searched } = answer
  if (omitted === 0) return " is not on any node."
  return ` is in none of the first ${searched} presences. Search the other ${omitted} with gcluster presence.`
}

interface FoundProps {
  readonly wanted: string
  /** Whether the reader may have meant something else, so that only a node that has the key is worth mentioning. */
  readonly isGuess?: boolean
}

const Found = ({ isGuess = false, wanted }: FoundProps): VNode => {
  const polled = usePolled<KeySearch>("key", { key: wanted })
  const key = ["“", { text: wanted }, "”"]
  const found = (polled.failure === undefined ? (polled.answer?.found ?? []) : [])
    .filter(({ participants }) => !isGuess || participants.some(({ hasKey }) => hasKey))
    .map((counts) => ["In ", { text: counts.name }, ", ", ...key, ...answerOf(counts)])
  const sentences = found.length > 0 || isGuess ? found : [[...key, outcomeOf(polled)]]
  return (
    <>
      {sentences.map((parts, index) => (
        <p key={index}>
          <Sentence parts={parts} />
        </p>
      ))}
    </>
  )
}

/** Says which nodes have the text in the filter as a key, if any do. */
export const FilteredKey = ({ text }: { readonly text: string }): VNode => {
  const [wanted, setWanted] = useState("")
  useEffect(() => {
    const timer = setTimeout(() => setWanted(text), typingDelay)
    return () => clearTimeout(timer)
  }, [text])
  return (
    <div id="filtered-key" role="status">
      {wanted === text && <Found wanted={wanted} isGuess />}
    </div>
  )
}

const Lookup = (): VNode => {
  const [entered, setEntered] = useState("")
  // A space around a key has usually been pasted by accident, but it can be part of the key.
  const wanted = entered.trim()
  return (
    <>
      <form
        id="find"
        onSubmit={(event) => {
          event.preventDefault()
          setEntered(event.currentTarget.querySelector("input")?.value ?? "")
        }}
      >
        <input
          type="search"
          maxLength={256}
          autocomplete="off"
          spellcheck={false}
          aria-label="Key"
          aria-describedby="about-keys"
          placeholder="Find a key"
          onInput={(event) => event.currentTarget.value === "" && setEntered("")}
        />
        <button>Look up</button>
        <p id="about-keys">Enter the exact key. Keys aren't listed, because they can be personal data.</p>
      </form>
      <div id="found" role="status">
        {wanted !== "" && <Found wanted={wanted} />}
        {wanted !== "" && entered !== wanted && <Found wanted={entered} isGuess />}
      </div>
    </>
  )
}

export const Presence = (): VNode => {
  const polled = usePolled<Presences>("presences")
  const all = polled.answer?.all ?? []
  const rows = all.map(({ counted, entries, members, name }): Row => {
    const cells = (
      <>
        <td>
          <Name kind="presence" name={name} />
        </td>
        <Cell value={String(members)} />
        <Cell
          value={
            entries === undefined
              ? undefined
              : [entries.toLocaleString("en"), counted < members ? `counted on ${count(counted, "node")}` : ""]
          }
        />
      </>
    )
    return { key: name, tone: "", title: name, load: entries, cells }
  })
  return (
    <Card title="Presence" columns={[["Nodes"], ["Entries"]]} rows={rows}>
      <Unanswered polled={polled} what="These counts" />
      <Lookup />
    </Card>
  )
}

/** The number of entries that each node has in a presence. */
export const PresenceDetails = ({ name }: { readonly name: string }): VNode => {
  const { label } = useShown()
  const polled = usePolled<Presences>("presences", { name })
  const { answer } = polled
  const note = <Unanswered polled={polled} what="The counts" />
  if (answer === undefined) return note
  if (answer.chosen?.name !== name) return <p>{unopened}</p>
  const { failure = "", participants, seenBy } = answer.chosen
  const rows = participants.map(({ entries, node }): Row => {
    const cells = (
      <>
        <td>
          <Name kind="node" name={node} />
        </td>
        <Cell value={entries?.toLocaleString("en")} />
      </>
    )
    return { key: node, tone: "", title: label(node), load: entries, cells }
  })
  const source =
    seenBy === undefined ? ["No member has responded. ", { text: failure }] : ["As seen by ", { name: seenBy }]
  return (
    <>
      <p>
        <Sentence parts={[...source, "."]} />
      </p>
      {note}
      <Table first="Node" columns={[["Entries"]]} rows={rows} />
    </>
  )
}
