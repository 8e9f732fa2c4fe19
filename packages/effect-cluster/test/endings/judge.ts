/** Holds a history to the promise in the guide for entities. Each limit of that promise only applies under its own condition. */
import * as Cause from "effect/Cause"
import * as Effect from "effect/Effect"
import * as Exit from "effect/Exit"
import * as Predicate from "effect/Predicate"
import { entityOf, items } from "./app.ts"
import type { Attempt, History, Run, Span } from "./history.ts"
import { isBeyondRepair, judgePlans } from "./judgePlans.ts"
import { type Options, play } from "./play.ts"
import { databaseFaults, type Event, faults, isPersisted, isStream, type Situation } from "./situation.ts"

/** How long a call may wait for the cluster without a warning, and for how long a warning counts, in milliseconds. */
const [maxSilence, warningInterval] = [35_000, 60_000]

/** How many milliseconds a call to a healthy entity may wait for anything but that entity, while nothing fails. */
const maxDelay = 3_000

/** Matches the log lines that say why calls wait. */
const reasons = /\bwait|database|lock|No healthy runners/

const overlap = (one: Omit<Span, "node">, other: Omit<Span, "node">) =>
  Math.min(one.to, other.to) - Math.max(one.from, other.from)

/** Returns the first part of a span that is longer than `limit`, and that none of the `others` covers. */
const firstGap = ({ from, to }: Omit<Span, "node">, others: ReadonlyArray<Omit<Span, "node">>, limit: number) => {
  let since = from
  for (const span of [...others, { from: to, to: Infinity }].toSorted((one, other) => one.from - other.from)) {
    if (span.from - since > limit) return `from ${since} to ${span.from}`
    since = Math.max(since, span.to)
  }
}

const judge = (situation: Situation, history: History) => {
  const { calls, config, entityOptions, saveTime, troubles } = situation
  const { attempts, copies, endedAt, log, pauses, runs } = history
  const violations: Array<string> = []
  /** The name of a limit, for each time that it has excused something. */
  const excuses: Array<string> = []
  const report = (violation: string, limits: Record<string, boolean> = {}) => {
    const limit = Object.keys(limits).find((name) => limits[name])
    if (limit === undefined) violations.push(violation)
    else excuses.push(limit)
  }
  const nameOf = (id: number) => `${calls[id]!.kind} ${id}`
  const runsOf = (id: number) => runs.filter((run) => run.id === id)
  const throws = (id: number) =>
    calls[id]?.handler === "throws" || (id in calls && troubles[entityOf(calls[id]!, id)]?.kind === "throws")
  /** Whether such a fault happened during a span, or at most `before` milliseconds earlier. */
  const met = (kinds: ReadonlyArray<Event["fault"]>, { from, to }: Span, node?: string, before = 0) =>
    history.faults.some(
      (each) =>
        kinds.includes(each.fault) &&
        (node ?? each.node) === each.node &&
        overlap(each, { from: from - before, to }) >= 0
    )
  /** Whether a fault may have taken an entity's memory, or its next owner. A join never does, nor a stop that leaves a runner. */
  const mayHaveLostCalls = (span: Span) =>
    met(
      faults.filter((fault) => !["cut", "join", "stop"].includes(fault)),
      span,
      undefined,
      50_000
    )
  /** Whether the link between a caller and one of its handlers may have broken. */
  const mayHaveLostLink = (attempt: Attempt) =>
    [attempt, ...runs.filter(({ entity }) => entity === calls[attempt.id]!.entity)].some(({ node }) =>
      met(["cut", "partition", "freeze"], attempt, node, 5_000)
    )
  /** The faults after which a node can be declared down. */
  const deaths = history.faults.filter(({ fault }) => ["kill", "powerLoss", "freeze", "partition"].includes(fault))
  /** Whether enough calls had been made to fill the entity's mailbox, or a node. */
  const mayBeFull = ({ id, to }: Attempt) => {
    const earlier = attempts.filter(({ from }) => from <= to).map((each) => ({ ...calls[each.id]!, id: each.id }))
    const entities = earlier.flatMap((call) => [
      entityOf(call, call.id),
      ...(call.kind === "Order" ? [`timer-${call.id}`] : []),
      ...(call.handler === "relays" ? [`clerk-${call.id % 2}`] : []),
      ...(troubles[call.entity]?.kind === "asks" ? ["clerk-0"] : []),
      // A copy keeps its place until its finalizer has run.
      ...(saveTime > 0 ? [`old-${call.entity}`] : [])
    ])
    return (
      entities.filter((entity) => entity === calls[id]!.entity).length > Number(config.entityMailboxCapacity) ||
      new Set(entities).size > Number(config.maxResidentEntities)
    )
  }

  const hasLostReader = ({ id, to }: Run) =>
    to === Infinity &&
    attempts.some(
      (reader) =>
        reader.id === id &&
        calls[id]!.kind === "Rows" &&
        reader.to < Infinity &&
        (reader.left === "death" || met(databaseFaults, { ...reader, to: reader.to + 1_000 }, reader.node))
    )

  /** The limits that let a call wait for ever. */
  const waitingLimits = (id: number) => {
    const blockers = runs.filter((run) => run.entity === entityOf(calls[id]!, id) && hasLostReader(run))
    const places = Math.min(
      situation.forksStreams ? Infinity : (entityOptions.concurrency ?? 1),
      Number(config.entityMailboxCapacity ?? Infinity)
    )
    const isFullForGood = (node: string) =>
      new Set(runs.filter((run) => run.node === node && hasLostReader(run)).map(({ entity }) => entity)).size ===
      config.maxResidentEntities
    return {
      "a persisted stream waits for a lost reader": blockers.length >= places,
      "no entity on a full node becomes idle":
        isPersisted(calls[id]!.kind) && runs.some(({ node }) => isFullForGood(node))
    }
  }

  const checkFailure = (attempt: Attempt, cause: Cause.Cause<unknown>) => {
    const { id, node } = attempt
    const { handler, kind } = calls[id]!
    if (Cause.hasInterrupts(cause)) {
      return report(`${nameOf(id)} was interrupted`, {
        "a move interrupts an ordinary stream that has delivered an item":
          kind === "Watch" && attempt.items.length > 0 && mayHaveMoved(attempt)
      })
    }
    const error = Cause.squash(cause)
    const is = (tag: string) => Predicate.isTagged(error, tag)
    const hasLostDatabase = is("PersistenceError") && met(databaseFaults, attempt, node)
    if (Cause.hasDies(cause)) {
      if (throws(id) && String(error).endsWith(`defect ${id}`)) return
      return report(`${nameOf(id)} ended with the defect ${String(error)}`, {
        "a stopping node can't call entities":
          String(error).endsWith("no clerk") &&
          kind !== "Order" &&
          entityOptions.disableFatalDefects === true &&
          runsOf(id).some((run) => met(["stop"], run, run.node)),
        "the binary format rejects a result": kind === "AskOdd" && String(error).includes("union"),
        "Workflow.execute ends with a defect if the database fails": kind === "Order" && hasLostDatabase
      })
    }
    if (handler === "fails" && error === `failure ${id}`) return
    report(`${nameOf(id)} failed with ${String(error)}`, {
      PersistenceError: isPersisted(kind) && hasLostDatabase,
      MailboxFull: is("MailboxFull") && !isPersisted(kind) && mayBeFull(attempt),
      AlreadyProcessingMessage: is("AlreadyProcessingMessage") && !isPersisted(kind) && mayHaveLostLink(attempt),
      "an ordinary call ends at the second death":
        String(error).includes("is not repeated again") &&
        !isPersisted(kind) &&
        deaths.filter(({ from, to }) => from <= attempt.to && to >= attempt.from - 50_000).length >= 2
    })
  }

  const checkEnding = (attempt: Attempt) => {
    const { exit, id, left } = attempt
    const { discard, handler, kind } = calls[id]!
    const expected = isStream(kind) && exit?._tag === "Success" ? items : items.slice(0, attempt.items.length)
    if (attempt.items.join() !== expected.join()) {
      report(`${nameOf(id)} delivered the items ${attempt.items.join()}`, {
        "an ordinary stream starts again":
          kind === "Watch" && runsOf(id).length > 1 && /^(0(12?)?)+$/.test(attempt.items.join(""))
      })
    }
    if (left !== undefined) return
    if (exit === undefined) return report(`${nameOf(id)} never ended`, waitingLimits(id))
    if (Exit.isFailure(exit)) return checkFailure(attempt, exit.cause)
    if (discard) return
    if (handler === "fails" || !runsOf(id).some((run) => run.isComplete) || (!isStream(kind) && exit.value !== id)) {
      report(`${nameOf(id)} returned ${String(exit.value)}, which its handler didn't`)
    }
  }

  const checkSilence = ({ from, id, node, to }: Attempt) => {
    const explained = [
      ...runs.filter(({ entity }) => entity === entityOf(calls[id]!, id)),
      ...pauses,
      // A caller that is frozen isn't waiting.
      ...history.faults.filter((each) => each.fault === "freeze" && each.node === node),
      ...log.filter(({ text }) => reasons.test(text)).map(({ at }) => ({ from: at, to: at + warningInterval }))
    ]
    const gap = firstGap({ from, to: Math.min(to, endedAt) }, explained, maxSilence)
    if (gap !== undefined) report(`${nameOf(id)} waited in silence ${gap}`)
  }

  /** Checks that the handler of a healthy entity starts without waiting for the code or the backlog of another. */
  const checkIndependence = (attempt: Attempt) => {
    const { exit, from, id } = attempt
    const { discard, kind } = calls[id]!
    const entity = entityOf(calls[id]!, id)
    const ownRuns = runs.filter((run) => run.entity === entity)
    if (entity in troubles || kind === "Redeem" || ownRuns.some((run) => throws(run.id ?? -1))) return
    const isPosted = discard === true && isPersisted(kind) && exit?._tag === "Success"
    const startedAt = (kind === "Order" ? ownRuns : runsOf(id))[0]?.from ?? endedAt
    const to = Math.min(startedAt, isPosted ? Infinity : attempt.to)
    const explained = [
      ...ownRuns,
      ...pauses,
      ...copies
        .filter((copy) => copy.entity === entity)
        .flatMap((copy) => [
          { from: copy.from, to: Math.min(copy.readyAt, copy.to) },
          { from: copy.closingAt, to: copy.to }
        ]),
      // A shard only moves once all its entities have stopped, and a message may then have to wait for a poll.
      ...history.faults.map((each) => ({
        from: each.from,
        to: each.to + saveTime + (["join", "stop", "kill"].includes(each.fault) ? 15_000 : 50_000)
      })),
      // Nobody releases the locks of a killed node that no running node has met.
      ...log
        .filter(({ text }) => /holds their locks|is not running entities/.test(text))
        .map(({ at }) => ({ from: at - 15_000, to: at + maxSilence })),
      // The last runner may have gone.
      { from: 0, to: Math.max(0, ...history.faults.filter(({ fault }) => fault === "join").map((each) => each.to)) }
    ]
    const gap = firstGap({ from, to }, explained, maxDelay)
    if (gap === undefined) return
    report(`${nameOf(id)} was held up by another entity ${gap}`, {
      "a full node or mailbox delays a call": mayBeFull({ ...attempt, to })
    })
  }

  /** Checks that no stored message overtakes an older one for the same entity, while nothing fails. */
  const checkOrder = ({ from, id }: Attempt) => {
    const { entity, kind } = calls[id]!
    const positionOf = (call: number) => runs.findIndex((run) => run.id === call)
    if (kind !== "Store" || history.faults.length > 0 || positionOf(id) < 0) return
    for (const older of attempts) {
      const call = calls[older.id]!
      if (call.kind !== kind || call.entity !== entity || older.from >= from) continue
      if (positionOf(older.id) > positionOf(id)) report(`${nameOf(id)} overtook ${nameOf(older.id)}`)
    }
  }

  const checkHandled = ({ exit, id, left, ...span }: Attempt) => {
    const { kind } = calls[id]!
    const hasStarted = runs.some((run) => run.id === id || run.entity === `order-${id}`)
    if (isStream(kind) || runsOf(id).some((run) => run.isComplete)) return
    // A new node may take two seconds to store a message.
    const isStored =
      hasStarted ||
      (left !== undefined && span.to - span.from > 2_500 && !met([...databaseFaults, "freeze"], span, span.node))
    if (exit?._tag !== "Success" && !(isPersisted(kind) && isStored)) return
    const queuedUntil = Math.max(
      span.to,
      ...runs.filter(({ entity }) => entity === calls[id]!.entity).map(({ to }) => to),
      troubles[calls[id]!.entity]?.until ?? 0
    )
    const canBeCancelled = kind === "Store" || kind === "StoreOdd" || kind === "Redeem"
    report(`${nameOf(id)} was never handled to its end`, {
      "a timeout cancels a persisted message without a key": canBeCancelled && left === "timeout",
      "so does a stop without a signal": canBeCancelled && left === "stop" && !situation.knowsSignals,
      "an ordinary call with discard finds no next owner in time":
        !isPersisted(kind) && log.some(({ text }) => text.includes('sent with "discard" are lost')),
      "an ordinary call with discard is lost in a failure":
        !isPersisted(kind) && mayHaveLostCalls({ ...span, to: queuedUntil + situation.loadTime + 1_000 }),
      ...waitingLimits(id)
    })
  }

  const checkRepeats = ({ from, id, node }: Attempt) => {
    const last = runsOf(id).slice(1).at(-1)
    if (last === undefined || met(faults, { node, from, to: last.from }, undefined, 50_000)) return
    const hasRestarted =
      !entityOptions.disableFatalDefects && runs.some((run) => run.entity === last.entity && throws(run.id ?? -1))
    if (!hasRestarted) report(`${nameOf(id)} ran again without a reason`)
  }

  /** Checks that a stream which a handler has read doesn't outlive that handler. */
  const checkArchive = ({ id }: Attempt) => {
    if (!runs.some(({ entity, to }) => entity === `archive-${id}` && to === Infinity)) return
    report(`the stream that ${nameOf(id)} read was left open`, {
      "a persisted stream waits for a lost reader": runsOf(id).some((reader) =>
        met(["kill", "powerLoss", ...databaseFaults], { ...reader, to: reader.to + 1_000 }, reader.node)
      )
    })
  }

  const checks = [checkEnding, checkSilence, checkIndependence, checkOrder, checkHandled, checkRepeats, checkArchive]
  for (const attempt of attempts) for (const check of checks) check(attempt)

  for (const [index, { entity, node, to }] of copies.entries()) {
    const next = copies.slice(index + 1).find((copy) => copy.entity === entity && copy.node === node)
    if (next !== undefined && next.from < to) report(`${entity} had two copies on ${node} at ${next.from}`)
  }

  for (const [index, one] of runs.entries()) {
    for (const other of runs.slice(index + 1)) {
      if (one.entity !== other.entity || one.node === other.node || !(overlap(one, other) > 0)) continue
      const both = { from: other.from, to: Math.min(one.to, other.to) }
      report(`${one.entity} ran on ${one.node} and ${other.node} from ${both.from} to ${both.to}`, {
        "a process resumes after its locks have expired": history.faults.some(
          ({ fault, from, node, to }) =>
            fault === "freeze" &&
            [one.node, other.node].includes(node) &&
            (both.from > from + 20_000 || met(databaseFaults, { node, from, to }, node, 10_000)) &&
            both.to <= to + 2_500
        )
      })
    }
  }
  const feed = runs.findLast(({ entity }) => entity === "Feed")
  const hasLoggedFailure = log.some(({ at, text }) => at >= (feed?.from ?? 0) && text.includes('singleton "Feed"'))
  if (
    !runs.some(({ entity, to }) => entity === "Feed" && to === Infinity) &&
    !hasLoggedFailure &&
    !pauses.some(({ to }) => to > endedAt)
  ) {
    report("the singleton has stopped in silence")
  }
  for (const { node, to } of history.faults) if (to === Infinity) report(`${node} never stopped`)
  judgePlans(situation.plans ?? [], history, report)
  return { violations, excuses }
}

/** Plays a situation, and judges it. It ends early once every call and handler has ended, and waiting can't change the verdict. */
export const examine = (situation: Situation, options?: Options) => {
  const isSettled = (history: History) => {
    const spans = [...history.attempts, ...history.runs.filter(({ entity }) => entity !== "Feed")]
    if (spans.some(({ to }) => to === Infinity)) return false
    const { violations } = judge(situation, history)
    return violations.length === 0 || violations.some(isBeyondRepair)
  }
  return Effect.map(play(situation, isSettled, options), (history) => ({ history, ...judge(situation, history) }))
}
