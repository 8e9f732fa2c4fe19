/**
 * Remembers the faults that gc repairs or works around each time, for the node's log and its observers.
 *
 * The tools look at a cluster for a few seconds, in which a node that keeps restarting is usually up, and a link that
 * keeps breaking usually works. Only the other nodes have seen that history. A fault counts as recurring from its third
 * time in ten minutes, and is forgotten as those times grow older.
 *
 * A restart is a new run that takes the place of one that has ended: under the same name or, if gc has generated the
 * names, on the same host. Each run inherits the restarts of only one other, so replacing all workers of a host counts
 * once for each. A run that says goodbye was usually stopped by a deploy, but an app that fails also does that. Such a
 * restart therefore only counts if the run was brief. Scripts look the same, so a run with a generated name is not
 * reported once it has left, or has outlasted the runs that left before it.
 */
import * as Reason from "../../../errors/internal/reasons.ts"
import { remember } from "../../../protocol/wire/remember.ts"
import type { MemberEvent, MemberView } from "../../../protocol/node/base/inputsAndOutputs.ts"
import { limits } from "../../../protocol/node/base/limits.ts"
import type { NodeState } from "../../../protocol/node/base/state.ts"
import { oneLine } from "../../../safeguards/internal/printable.ts"
import type { Fault } from "./reporting.ts"
import type { RateLimitedLog } from "./rateLimitedLog.ts"

/** A fault is recurring if it has happened this many times within `period`. */
const minCount = 3

/** The time over which faults are counted, in milliseconds. */
const period = 600_000

/** Faults within this many milliseconds count as one, which also bounds the times that are kept. */
const minInterval = 1_000

/** A run that leaves after more than this many milliseconds is taken to have been stopped on purpose. */
const briefRun = 60_000

/** The milliseconds for which a discovery source has to fail before that is reported. */
const minOutage = 10_000

/** The maximum length of the text of a fault. */
const maxDetail = 300

/** One run of a member's process, with the times of its faults. */
interface Run {
  readonly name: string
  readonly place: string
  readonly generation: number
  readonly upAt: number
  /** For how long it had been a member at its latest event. */
  lasted: number
  end: "Down" | "Left" | undefined
  /** If it only follows runs that may have been scripts, for how long the longest of them was a member. */
  scriptsLasted: number | undefined
  restarts: ReadonlyArray<number>
  breaks: ReadonlyArray<number>
}

/** What a member has in common with its next run. */
const placeOf = ({ instance, name }: MemberView): string => name.replace(`node-${instance.slice(0, 8)}@`, "@")

const recent = (times: ReadonlyArray<number>, now: number): ReadonlyArray<number> =>
  times.filter((at) => now - at < period)

const withAnother = (times: ReadonlyArray<number>, now: number): ReadonlyArray<number> =>
  now - (times.at(-1) ?? -Infinity) < minInterval ? times : [...recent(times, now), now]

export class RecurringFaults {
  readonly #log: Pick<RateLimitedLog, "writeLimited">
  /** The runs that have no successor yet, by instance, in the order in which they came up or ended. */
  readonly #runs = new Map<string, Run>()
  /** When each failing discovery source began to fail. */
  readonly #outages = new Map<string, number>()
  /** Since when and why each registry has failed to list this node. */
  readonly #unlisted = new Map<string, { readonly since: number; readonly problem: string }>()

  constructor(log: Pick<RateLimitedLog, "writeLimited">) {
    this.#log = log
  }

  onEvent({ _tag, member }: MemberEvent, now: number): void {
    if (_tag !== "Up" && _tag !== "Down" && _tag !== "Left") return
    const run = this.#runs.get(member.instance) ?? this.#startRun(member, now)
    run.lasted = now - run.upAt
    run.end = _tag === "Up" ? undefined : _tag
    remember(this.#runs, member.instance, run, limits.members)
  }

  #startRun(member: MemberView, now: number): Run {
    const { generation, name } = member
    const run: Run = {
      name,
      place: placeOf(member),
      generation,
      upAt: now,
      lasted: 0,
      end: undefined,
      scriptsLasted: undefined,
      restarts: [],
      breaks: []
    }
    let before: readonly [string, Run] | undefined
    this.#runs.forEach((each, instance) => {
      if (each.end !== undefined && each.place === run.place && each.generation < generation) before = [instance, each]
    })
    if (before === undefined) return run
    const [instance, earlier] = before
    this.#runs.delete(instance)
    if (earlier.end === "Left" && earlier.lasted > briefRun) return run
    const wasServer = earlier.end === "Down" && earlier.lasted > (earlier.scriptsLasted ?? Infinity)
    run.restarts = withAnother(wasServer ? [] : earlier.restarts, now)
    if (earlier.end === "Left" && name !== run.place)
      run.scriptsLasted = Math.max(earlier.lasted, earlier.scriptsLasted ?? 0)
    // A developer who keeps restarting an app needs no warning.
    this.#write(earlier.end === "Left" ? "Info" : "Warn", "keeps_restarting", run, run.restarts)
    return run
  }

  /** Notes that the link to a member is back after an interruption. */
  onGap(instance: string, now: number): void {
    const run = this.#runs.get(instance)
    if (run === undefined) return
    run.breaks = withAnother(run.breaks, now)
    this.#write("Warn", "link_keeps_breaking", run, run.breaks)
  }

  onLookup(source: string, hasFailed: boolean, now: number): void {
    if (hasFailed) remember(this.#outages, source, this.#outages.get(source) ?? now, limits.members)
    else this.#outages.delete(source)
  }

  /** For how many milliseconds the lookups of a source have been failing. */
  failingFor(source: string, now: number): number {
    return now - (this.#outages.get(source) ?? now)
  }

  /** Notes an attempt to list this node in a registry, which has failed if there is a `problem`. */
  onAnnounced(source: string, problem: string | undefined, now: number): void {
    if (problem === undefined) this.#unlisted.delete(source)
    else this.#unlisted.set(source, { since: this.#unlisted.get(source)?.since ?? now, problem })
  }

  #write(level: "Info" | "Warn", reason: Reason.Reason, { name, place }: Run, { length }: ReadonlyArray<number>): void {
    if (length >= minCount)
      this.#log.writeLimited(level, `${reason} ${level} ${place}`, Reason.sentence(reason), {
        peer: name,
        times: length
      })
  }

  list(now: number): ReadonlyArray<Fault> {
    const recurring = (cause: Reason.Reason, about: string, times: ReadonlyArray<number>): ReadonlyArray<Fault> => {
      const count = recent(times, now).length
      return count < minCount ? [] : [{ cause, about, count }]
    }
    const runs = [...this.#runs.values()].filter(({ end, name, place }) => end !== "Left" || name === place)
    const mayBeLooping = ({ scriptsLasted = Infinity, upAt }: Run): boolean => now - upAt < scriptsLasted
    return [
      ...runs.filter(mayBeLooping).flatMap(({ name, restarts }) => recurring("keeps_restarting", name, restarts)),
      ...runs.flatMap(({ breaks, end, name }) =>
        end === undefined ? recurring("link_keeps_breaking", name, breaks) : []
      ),
      ...[...this.#unlisted].flatMap(([about, { problem, since }]) =>
        now - since < minOutage || this.#outages.has(about)
          ? []
          : { cause: "source_failed", about, detail: oneLine(`cannot list this node: ${problem}`).slice(0, maxDetail) }
      ),
      // These come last, because there may be more than fit into a report.
      ...[...this.#outages].flatMap(([about, since]) =>
        now - since < minOutage ? [] : { cause: "source_failed", about }
      )
    ]
  }
}

/** The peers that this node fails to connect to, although other members are linked to them. */
export const unreachedPeers = ({ candidates, current, members, unlinkedTargets }: NodeState): ReadonlyArray<Fault> =>
  [...unlinkedTargets].flatMap(({ key, trouble }) => {
    const isRunning = (candidates.get(key)?.reports ?? 0) > 0 || members.get(key)?.state === "unreachable"
    return isRunning && trouble !== undefined && !current.has(key) ? { cause: "unreached", about: key } : []
  })
