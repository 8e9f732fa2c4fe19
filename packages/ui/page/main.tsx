/** Receives the updates of the server, and renders the page after each of them. */
import { render } from "preact"
import { follow } from "./feed.ts"
import { judge } from "./judge.ts"
import { apply, type Known, unknown } from "./known.ts"
import { NoData, Page } from "./page.tsx"
import { token } from "./polling.ts"
import { keepScroll } from "./scroll.ts"
import { labeller, plain, textOf } from "./words.ts"

const root = document.getElementById("page") as HTMLElement
const known: Known = unknown()
let outage = ""
let isDue = false

const pause = "This tab was paused, because the page is open in another one. It is catching up."

const signs = { bad: "✕ ", soft: "◆ ", ok: "", none: "" }

const show = (): void => {
  isDue = false
  const outageTitle = outage === pause ? "Paused" : "? No updates"
  if (known.at === 0) {
    document.title = outage === "" ? "Connecting" : outageTitle
    return render(<NoData why={outage} />, root)
  }
  const judgement = judge(known)
  const mentioned = [...known.happened, ...known.starts].flatMap(({ nodes }) => nodes)
  const label = labeller([...known.nodes.keys(), ...known.absent.keys(), ...mentioned], known.processes)
  document.title = outage === "" ? signs[judgement.level] + plain(textOf(judgement.verdict, label)) : outageTitle
  render(<Page known={known} judgement={judgement} label={label} outage={outage} />, root)
}

/**
 * Schedules a render. It uses a timer, because a background tab gets no animation frames, but still has to update its
 * title.
 */
const showSoon = (): void => {
  if (!isDue) setTimeout(show, 30)
  isDue = true
}

show()
keepScroll()
void follow(token, {
  take: (update) => {
    apply(known, update)
    outage = ""
    showSoon()
  },
  lost: (why) => {
    outage = why
    showSoon()
  },
  paused: () => {
    outage = pause
    showSoon()
  }
})
