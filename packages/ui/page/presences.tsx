/** The card of the presences, the lookup of a key, and the details of one presence. */
import type { VNode } from "preact"
import { useEffect, useState } from "preact/hooks"
import type { Counts, Presences } from "../src/internal/update.ts"
import { Cell, Name, Sentence, Unanswered } from "./parts.tsx"
import { type Polled, usePolled } from "./polling.ts"
import { useShown } from "./shown.ts"
import { Card, type Row, Table } from "./table.tsx"
import { byName, count, list, type Part } from "./words.ts"

/** The maximum number of nodes that the answer to a lookup names. */
const maxNamed = 20

/** The maximum number of presences in which a key is looked up. Each lookup connects to a node. */
const maxSearched = 5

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
  if (holders.length + unknown.length === 0) return [" is not on any node."]
  const sure = holders.length > 0 ? [" is on ", ...list(holders, maxNamed)] : []
  const unsure = unknown.length > 0 ? [sure.length > 0 ? ", and" : "", " may be on ", ...list(unknown)] : []
  return [...sure, ...unsure, "."]
}

const outcomeOf = (name: string, { answer, failure }: Polled<Presences>): ReadonlyArray<Part> => {
  if (failure !== undefined) return [` cannot be looked up. ${failure}`]
  if (answer === undefined) return [" is being looked up."]
  return answer.chosen?.name === name ? answerOf(answer.chosen) : [` cannot be looked up. ${unopened}`]
}

interface FoundProps {
  readonly name: string
  readonly wanted: string
  /** Whether the reader may have meant something else, so that only a node that has the key is worth mentioning. */
  readonly isGuess?: boolean
}

const Found = ({ isGuess = false, name, wanted }: FoundProps): VNode | null => {
  const polled = usePolled<Presences>("presences", { name, key: wanted })
  const { chosen } = polled.answer ?? {}
  if (isGuess && !(chosen?.name === name && chosen.participants.some(({ hasKey }) => hasKey))) return null
  return (
    <p>
      <Sentence parts={["In ", { text: name }, ", “", { text: wanted }, "”", ...outcomeOf(name, polled)]} />
    </p>
  )
}

/** Says which nodes have the text in the filter as a key, if any do. */
export const FilteredKey = ({ text }: { readonly text: string }): VNode => {
  const { all = [] } = usePolled<Presences>("presences").answer ?? {}
  const [wanted, setWanted] = useState("")
  useEffect(() => {
    const timer = setTimeout(() => setWanted(text), typingDelay)
    return () => clearTimeout(timer)
  }, [text])
  return (
    <div id="filtered-key" role="status">
      {wanted === text &&
        all.slice(0, maxSearched).map(({ name }) => <Found key={name} name={name} wanted={wanted} isGuess />)}
    </div>
  )
}

const Lookup = ({ names }: { readonly names: ReadonlyArray<string> }): VNode => {
  const [entered, setEntered] = useState("")
  // A space around a key has usually been pasted by accident, but it can be part of the key.
  const wanted = entered.trim()
  const searched = wanted === "" ? [] : names.slice(0, maxSearched)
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
        {searched.map((name) => (
          <Found key={name} name={name} wanted={wanted} />
        ))}
        {entered !== wanted && searched.map((name) => <Found key={name} name={name} wanted={entered} isGuess />)}
        {wanted !== "" && names.length > maxSearched && (
          <p class="dim">To search another presence, filter by its name.</p>
        )}
      </div>
    </>
  )
}

export const Presence = (): VNode => {
  const { matches } = useShown()
  const polled = usePolled<Presences>("presences")
  const all = polled.answer?.all ?? []
  const names = all.map(({ name }) => name)
  // A filter that matches no presence is meant for another card.
  const matching = names.filter((name) => matches([name]))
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
      <Lookup names={matching.length > 0 ? matching : names} />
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
