/** Keeps the chosen details in the browser's history, so that Back returns to the previous ones, and a reload keeps them open. */
import { useLayoutEffect, useRef, useState } from "preact/hooks"
import type { Choice, Shown } from "./shown.ts"

/** The details in an entry of the history, and the number of entries since the one without details. */
type Entry = Choice & { readonly depth: number }

/** A browser only keeps some dozens of entries, and closing has to get back to the first. */
const maxDepth = 20

/** The address stays the same, because its `#` contains the token. */
const stored = (): Entry | undefined => (history.state as Entry | null) ?? undefined

/** In a field that contains text, Escape clears that text. */
const isClosing = ({ key, target }: KeyboardEvent): boolean =>
  key === "Escape" && !(target instanceof HTMLInputElement && target.value !== "")

/** Keeps track of the chosen details. When they close, the focus returns to the element that opened them. */
export const useChoice = (): Pick<Shown, "choose" | "chosen"> => {
  const [chosen, setChosen] = useState<Choice | undefined>(stored)
  const opener = useRef<HTMLElement | null>(null)
  /** Going back takes a moment, and a second step would leave the page. */
  const isGoingBack = useRef(false)

  const close = (): void => {
    const depth = stored()?.depth
    if (depth === undefined || isGoingBack.current) return
    isGoingBack.current = true
    history.go(-depth)
  }

  const open = (choice: Choice): void => {
    const focused = document.activeElement as HTMLElement | null
    if (focused?.closest("#detail") === null) opener.current = focused
    const { depth = 0, kind, name } = stored() ?? {}
    if (depth >= maxDepth || (kind === choice.kind && name === choice.name))
      history.replaceState({ ...choice, depth }, "")
    else history.pushState({ ...choice, depth: depth + 1 }, "")
    setChosen(choice)
  }

  useLayoutEffect(() => {
    // Otherwise, closing the details would undo what the reader has scrolled while they were open.
    history.scrollRestoration = "manual"
    const stop = new AbortController()
    const onMove = (): void => {
      isGoingBack.current = false
      setChosen(stored())
    }
    addEventListener("popstate", onMove, stop)
    addEventListener("keydown", (event) => void (isClosing(event) && close()), stop)
    return () => stop.abort()
  }, [])

  const wasOpen = useRef(false)
  useLayoutEffect(() => {
    if (chosen === undefined && wasOpen.current) {
      // The opener is gone if it was part of a problem that has passed, or if the page has been reloaded.
      const target = opener.current?.isConnected ? opener.current : document.querySelector("h1")
      target?.focus()
    }
    wasOpen.current = chosen !== undefined
  }, [chosen])

  return { chosen, choose: (choice) => (choice === undefined ? close() : open(choice)) }
}
