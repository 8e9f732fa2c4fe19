import { createContext } from "preact"
import { useContext } from "preact/hooks"
import type { Judgement } from "./judge.ts"
import type { Known } from "./known.ts"

/** The subject of the details. An `activity` is a call or a set of topics, named by its key. */
export interface Choice {
  readonly kind: "node" | "activity" | "presence"
  readonly name: string
}

/** What every part of the page can read. */
export interface Shown {
  readonly known: Known
  readonly judgement: Judgement
  /** Returns what the page calls a node. */
  readonly label: (name: string) => string
  readonly chosen: Choice | undefined
  /** Opens the details, or closes them. */
  readonly choose: (choice: Choice | undefined) => void
  /** Checks whether the filter matches one of these texts. */
  readonly matches: (texts: ReadonlyArray<string>) => boolean
}

export const ShownContext = createContext<Shown | undefined>(undefined)

export const useShown = (): Shown => useContext(ShownContext) as Shown
