/** The cards of the nodes and of their versions. */
import type { VNode } from "preact"
import type { Load } from "../src/internal/update.ts"
import { isHealthy, stateOf } from "./judge.ts"
import { hasView, type Known } from "./known.ts"
import { maxRows } from "./order.ts"
import { Cell, Clipped, Foreign, Glyph, Name, none, Trend } from "./parts.tsx"
import { type Shown, useShown } from "./shown.ts"
import { Card, type Column, type Row } from "./table.tsx"
import { nodeStates, troubleOf } from "./troubles.ts"
import { abbreviate, bytes, cut, duration, figure, plain, wholePercent } from "./words.ts"

const loadsOf = ({ figures }: Known): ReadonlyMap<string, Load> =>
  new Map(figures.loads.map((load) => [load.name, load]))

const toneOf = (state: string): Row["tone"] => {
  if (isHealthy(state)) return ""
  if (state === "left") return "gone"
  return ["silent", "unknown", ...Object.values(nodeStates)].includes(state) ? "soft" : "bad"
}

const signs = { "": "ok", gone: "left", soft: "soft", bad: "bad" } as const

/** The most important fact about a node: its problem or that it is stopping, the jobs that it leads, or else its script. */
const noteOf = ({ known }: Shown, name: string, state: string): VNode => {
  if (known.nodes.has(name) && state !== "up") return <span class="tag problem">{state}</span>
  const [job, ...more] = [...known.jobs].filter(([, { leaders }]) => leaders.includes(name)).map(([each]) => each)
  if (job !== undefined) {
    return <span class="tag">leads {more.length > 0 ? `${more.length + 1} jobs` : <Foreign text={cut(job)} />}</span>
  }
  return (
    <small>
      <Foreign text={known.processes.get(name)?.script ?? ""} />
    </small>
  )
}

/** The number of characters of a version that fit into an ordinary column, and into a long one. */
const versionLengths = { ordinary: 8, long: 11 }

/** Returns what to show for each version. Long ones are shortened to the part in which they differ. */
const versionLabels = ({ absent, nodes }: Known): ReadonlyMap<string | undefined, string | undefined> => {
  const versions = [...new Set([...nodes.values(), ...absent.values()].flatMap(({ version }) => version ?? []))]
  const labels = abbreviate(versions, versionLengths.long)
  return new Map(versions.map((version, index) => [version, labels[index]]))
}

const rowOf = (shown: Shown, name: string, load: Load | undefined, versions: ReturnType<typeof versionLabels>): Row => {
  const { judgement, known, label } = shown
  const node = known.nodes.get(name)
  const version = (node ?? known.absent.get(name))?.version
  const state = stateOf(known, judgement, name)
  const tone = toneOf(state)
  const isChecked = known.isSettled && hasView(known, name) && !known.checking.includes(name)
  const figures =
    node === undefined ? (
      <td class={tone === "bad" ? "state alarm" : "state"} colSpan={4}>
        {state}
      </td>
    ) : (
      <>
        <Trend
          name={name}
          value={load?.busy === undefined ? undefined : wholePercent(load.busy)}
          top={1}
          alarm={(troubleOf(known.figures, name)?.kind ?? "") in nodeStates}
        />
        <Cell value={load?.memory === undefined ? undefined : bytes(load.memory)} />
        <Cell value={load && figure(load.calls)} />
        <Cell value={duration(known.at - node.startedAt).short} />
      </>
    )
  const cells = (
    <>
      <td>
        <span class="who">
          <Glyph sign={tone === "" && !isChecked ? "none" : signs[tone]} meaning={state} />
          <Name kind="node" name={name} />
          {noteOf(shown, name, state)}
        </span>
      </td>
      {versions.size > 0 && (
        <td class={version === undefined ? "none" : undefined} title={version && plain(version)}>
          <Foreign text={versions.get(version) ?? none} />
        </td>
      )}
      {figures}
    </>
  )
  const place = judgement.versions.findIndex((each) => each.version === (version ?? ""))
  return { key: name, tone, place, title: label(name), texts: [name, version ?? ""], load: load?.busy, cells }
}

export const Nodes = (): VNode => {
  const shown = useShown()
  const { absent, nodes } = shown.known
  const loads = loadsOf(shown.known)
  const versions = versionLabels(shown.known)
  const isLong = [...versions.values()].some((label = "") => label.length > versionLengths.ordinary)
  const versionColumn: Column = isLong ? ["Version", "version"] : ["Version"]
  const names = [...new Set([...nodes.keys(), ...absent.keys()])]
  const rows = names.map((name) => rowOf(shown, name, loads.get(name), versions))
  const expected = rows.filter(({ tone }) => tone !== "gone").length
  const columns: ReadonlyArray<Column> = [
    ...(versions.size > 0 ? [versionColumn] : []),
    ["Event loop", "trend"],
    ["Memory"],
    ["Calls/s"],
    ["Up for"]
  ]
  const total = expected === nodes.size ? String(expected) : `${nodes.size} of ${expected}`
  return <Card title="Nodes" total={total} columns={columns} rows={rows} />
}

/** The kinds of tile, in the order in which they are shown. */
const tiles = ["bad", "soft", "busy", "active", "idle", "unknown", "gone"] as const

const tileOf = (state: string, busy: number | undefined): (typeof tiles)[number] => {
  // A node that some others don't see is still running, so it doesn't get the cross of one that is down.
  const tone = state.startsWith("not seen") ? "" : toneOf(state)
  if (tone !== "") return tone
  if (busy === undefined) return "unknown"
  return busy >= 0.6 ? "busy" : busy >= 0.25 ? "active" : "idle"
}

export const Versions = (): VNode | null => {
  const { judgement, known, label } = useShown()
  if (judgement.versions.length < 2 && judgement.names.length <= maxRows) return null
  const loads = loadsOf(known)
  const blamed = known.figures.troubles.map(({ version }) => version)
  const rows = judgement.versions.map(({ names, startedAt, version }, index): Row => {
    const gone = [...known.absent].filter(([, each]) => each.was !== "never" && (each.version ?? "") === version)
    const kinds = [...names, ...gone.map(([name]) => name)]
      .map((name) => tileOf(stateOf(known, judgement, name), loads.get(name)?.busy))
      .toSorted((a, b) => tiles.indexOf(a) - tiles.indexOf(b))
    const measured = names.flatMap((name) => loads.get(name) ?? [])
    const failed = measured.reduce((sum, load) => sum + load.failed, 0)
    const cells = (
      <>
        <td>
          <span class="who">
            <span class="name">
              <Clipped text={version || "no version"} />
            </span>
            <span class="tiles" aria-hidden="true">
              {kinds.map((kind, place) => (
                <i key={place} class={`tile ${kind}`} />
              ))}
            </span>
          </span>
        </td>
        <Cell value={String(names.length)} />
        <Cell value={[duration(known.at - startedAt).short, "ago"]} />
        <Cell
          value={measured.length === 0 ? undefined : failed.toLocaleString("en")}
          alarm={blamed.includes(version)}
        />
      </>
    )
    return { key: version, tone: "", title: version, place: index, texts: [...names, ...names.map(label)], cells }
  })
  return (
    <Card title="Versions" columns={[["Nodes"], ["Last start"], ["Failed calls"]]} rows={rows}>
      <p class="rest legend" aria-hidden="true">
        <span>Each tile is a node.</span>
        <span>
          idle <i class="tile idle" /> <i class="tile active" /> <i class="tile busy" /> busy
          <i class="tile unknown" /> unknown
        </span>
      </p>
    </Card>
  )
}
