import type { Kind } from "../src/internal/update.ts"
import { showDetail } from "./detail.ts"
import { byId, each, foreign, type Glyph, glyph, make, nameButton, put, refresh, sentence } from "./elements.ts"
import { follow } from "./feed.ts"
import { ChosenLinks } from "./chosenLinks.ts"
import { showJobs } from "./jobs.ts"
import { judge, type Judgement, type Problem, stateOf } from "./judge.ts"
import { apply, type Known, unknown } from "./known.ts"
import { Picture } from "./picture.ts"
import { PresenceSection } from "./presences.ts"
import { showViews } from "./views.ts"
import { asSentence, byName, cut, list, plain, shortener, timeOfDay, when } from "./words.ts"

const known: Known = unknown()
let judgement: Judgement = judge(known)
let chosen: string | undefined
/** Why no updates arrive; empty while they do. */
let outage = ""
/** Whether the size has changed since the last drawing: then nodes move without an animation. */
let isResized = true

const texts: Readonly<Record<Kind, readonly [one: string, several: string, sign: Glyph]>> = {
  up: ["joined", "joined", "ok"],
  restarted: ["restarted", "restarted", "ok"],
  updated: ["changed its metadata", "changed their metadata", "none"],
  suspected: ["is silent", "are silent", "soft"],
  recovered: ["is responding again", "are responding again", "ok"],
  unreachable: ["can only be reached by some nodes", "can only be reached by some nodes", "soft"],
  reachable: ["is reachable again", "are reachable again", "ok"],
  down: ["is down", "are down", "bad"],
  left: ["left", "left", "left"],
  name_conflict: ["shares its name with another node", "share their names with other nodes", "bad"]
}

/** Events that nodes can report differently, so the number of reporters is shown. */
const disputable: ReadonlySet<Kind> = new Set(["down", "suspected", "recovered", "unreachable", "reachable"])

const choose = (name: string | undefined): void => {
  const last = chosen
  chosen = name
  chosenLinks.follow(name)
  render()
  if (name !== undefined) byId("detail-name").focus()
  else if (last !== undefined) picture.focus(last)
}

const picture = new Picture(choose)
const chosenLinks = new ChosenLinks(location.hash.slice(1), () => render())
const presences = new PresenceSection(location.hash.slice(1))

const titleOf = (verdict: string): string => {
  if (outage !== "") return "? No updates"
  const sign = { bad: "✕ ", soft: "◆ ", ok: "", none: "" }[judgement.level]
  return `${sign}${verdict}`
}

const sourceText = (): string => {
  const answered = [...known.views.values()].filter(({ error }) => error === undefined).length
  return answered === 0 ? "" : `as seen by ${answered === 1 ? "1 node" : `${answered} nodes`}`
}

const showProblem = (problem: Problem, shorten: (name: string) => string): ReadonlyArray<Element> => {
  const { absent, remedy, what, when: shown = [], why } = problem
  const about =
    absent === undefined
      ? []
      : [
          `since ${when(absent.since, known.at)}`,
          ...(absent.sources.length > 0 ? [`found by ${absent.sources.join(", ")}`] : []),
          ...(absent.nextTryAt === undefined ? [] : [`next attempt at ${timeOfDay(absent.nextTryAt)}`])
        ]
  return [
    make(
      "p",
      {},
      ...sentence(what, shorten),
      ...(why === undefined ? ["."] : [": ", ...sentence(shown, shorten), foreign(why)])
    ),
    ...(remedy === undefined ? [] : [make("p", { class: "do" }, foreign(asSentence(remedy)))]),
    ...(about.length > 0 ? [make("p", { class: "more" }, foreign(about.join(" · ")))] : [])
  ]
}

const showProblems = (shorten: (name: string) => string): void => {
  const { problems } = judgement
  const shown = problems.length > 5 ? problems.slice(0, 5) : problems
  const rest = problems.slice(shown.length)
  const names = rest.flatMap(({ what }) => what.flatMap((part) => (typeof part === "string" ? [] : [part.name])))
  const more: ReadonlyArray<Problem> =
    rest.length === 0
      ? []
      : [{ key: "more", isBad: false, what: [`and ${rest.length} more: `, ...list([...new Set(names)], 20)] }]
  each(
    byId("problems"),
    [...shown, ...more],
    ({ key }) => key,
    "li",
    (problem, element) => {
      element.className = problem.isBad ? "" : "soft"
      refresh(element, problem, () => showProblem(problem, shorten))
    }
  )
}

const showEvents = (shorten: (name: string) => string): void => {
  const latest = known.happened.slice(-14).toReversed()
  byId("quiet").hidden = latest.length > 0 || known.at === 0
  each(
    byId("events"),
    latest,
    ({ id }) => String(id),
    "li",
    (happening, element) => {
      const { at, by, kind, nodes, why } = happening
      const all = judgement.names.length
      const isDisputed = disputable.has(kind) && by < all - 1
      refresh(element, [happening, isDisputed, all], () => {
        const [one, several, sign] = texts[kind]
        const saying = isDisputed ? [make("span", { class: "by" }, ` · reported by ${by} of ${all}`)] : []
        const verb = ` ${nodes.length === 1 ? one : several}`
        const reason = why === undefined ? [] : [": ", foreign(why.replace(/\.$/, ""))]
        const time = make("time", { datetime: new Date(at).toISOString() }, timeOfDay(at))
        return [time, glyph(sign), make("span", {}, ...sentence(list(nodes), shorten), verb, ...reason, ...saying)]
      })
    }
  )
}

/** The order of the rows: problems come first. */
const rankOf = (state: string): number =>
  state === "down" || state === "cannot join"
    ? 0
    : state.startsWith("not seen")
      ? 1
      : state === "silent"
        ? 2
        : state === "left"
          ? 3
          : 4

const showTable = (): void => {
  const names = [...new Set([...known.nodes.keys(), ...known.absent.keys()])]
  const rows = names.map((name) => ({ name, state: stateOf(known, judgement, name) }))
  const sorted = rows.toSorted((a, b) => rankOf(a.state) - rankOf(b.state) || byName(a.name, b.name))
  each(
    byId("rows"),
    sorted,
    ({ name }) => name,
    "tr",
    ({ name, state }, element) => {
      const node = known.nodes.get(name)
      const rank = rankOf(state)
      element.className = rank < 2 ? "bad" : rank < 4 ? "soft" : ""
      const address = (node ?? known.absent.get(name))?.addresses[0] ?? ""
      const started = node === undefined ? "" : when(node.startedAt, known.at)
      refresh(element, [state, node?.version, started, address], () => [
        make("td", {}, nameButton(name, name)),
        make("td", {}, state),
        make("td", {}, foreign(cut(node?.version ?? ""))),
        make("td", { class: "wide time" }, started),
        make("td", { class: "wide" }, foreign(address))
      ])
    }
  )
}

const showLegend = (): void => {
  const { broken, newest, silent, versions } = judgement
  const kinds: ReadonlyArray<readonly [Glyph, string]> = [
    ...(versions === ""
      ? []
      : ([
          ["ok", plain(cut(newest === "" ? "unspecified version" : newest))],
          ["older", "another version"]
        ] as const)),
    ...(silent.size > 0 ? ([["soft", "silent"]] as const) : []),
    ...(broken.length > 0 ? ([["link", "no link"]] as const) : [])
  ]
  refresh(byId("legend"), kinds, () => kinds.map(([kind, text]) => make("span", {}, glyph(kind), text)))
}

const render = (): void => {
  judgement = judge(known)
  const shorten = shortener([...known.nodes.keys(), ...known.absent.keys()])
  const verdict = judgement.verdict
    .map((part) => (typeof part === "string" ? part : plain(shorten(part.name))))
    .join("")
  const { level } = judgement
  document.title = titleOf(verdict)
  put(byId("cluster"), plain(known.cluster))
  put(byId("asked"), sourceText())
  refresh(byId("verdict"), [level, verdict], () => [glyph(level), make("span", {}, verdict)])
  put(byId("said"), verdict)
  put(byId("versions"), plain(judgement.versions))
  const shown = { known, judgement, shorten, chosen }
  showProblems(shorten)
  showLegend()
  picture.draw(shown, isResized)
  isResized = false
  showViews(byId("views-body"), shown, byId("map").clientWidth)
  showDetail(byId("detail"), known, judgement, { name: chosen, links: chosenLinks.found, shorten })
  showEvents(shorten)
  showJobs(known.jobs, known.at, shorten)
  presences.show(shorten)
  showTable()
}

document.addEventListener("click", ({ target }) => {
  if (!(target instanceof Element)) return
  if (target.id === "close") return choose(undefined)
  const name = target.closest<HTMLElement>("[data-node]")?.dataset["node"]
  if (name !== undefined) choose(name)
})
document.addEventListener("keydown", ({ key }) => {
  if (key === "Escape" && chosen !== undefined) choose(undefined)
})
new ResizeObserver(() => {
  isResized = true
  render()
}).observe(byId("map"))

let isDue = false
const showOutage = (text: string): void => {
  outage = text
  document.body.classList.toggle("stale", text !== "")
  byId("lost").hidden = text === ""
  put(byId("lost"), text)
  put(byId("live"), text === "" ? "live" : "")
  render()
}

put(
  byId("foot"),
  `Times are shown in your browser's time zone, ${Intl.DateTimeFormat().resolvedOptions().timeZone}. This page ` +
    "is read-only and never changes the cluster."
)
void follow(location.hash.slice(1), {
  take: (update) => {
    apply(known, update)
    if (isDue) return
    isDue = true
    // Not in the next animation frame: a page in the background has none, but its title must be updated.
    setTimeout(() => {
      isDue = false
      render()
    }, 30)
  },
  live: () => {
    if (outage !== "" || byId("live").textContent === "") showOutage("")
  },
  lost: showOutage
})
