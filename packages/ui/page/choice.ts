/** Keeps the chosen details in the browser's history, so that Back closes them and a reload keeps them open. */
import { useLayoutEffect, useRef, useState } from "preact/hooks"
import type { Choice, Shown } from "./shown.ts"

/** The address stays the same, because its `#` contains the token. */
const stored = (): Choice | undefined => (history.state as Choice | null) ?? undefined

/** Keeps track of the chosen details. When they close, the focus returns to the element that opened them. */
export const useChoice = (): Pick<Shown, "choose" | "chosen"> => {
  const [chosen, setChosen] = useState(stored)
  const opener = useRef<HTMLElement | null>(null)
  /** Going back takes a moment, and a second step would leave the page. */
  const isGoingBack = useRef(false)

  const close = (): void => {
    if (stored() === undefined || isGoingBack.current) return
    isGoingBack.current = true
    history.back()
  }

  const open = (choice: Choice): void => {
    const focused = document.activeElement as HTMLElement | null
    if (focused?.closest("#detail") === null) opener.current = focused
    if (stored() === undefined) history.pushState(choice, "")
    else history.replaceState(choice, "")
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
    addEventListener("keydown", ({ key }) => void (key === "Escape" && close()), stop)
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
