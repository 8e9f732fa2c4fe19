/**
 * Says goodbye for the nodes of a process that exits without leaving, as it does when a framework handles SIGTERM.
 *
 * A listener for `exit` is the last code that runs, so nothing here may wait, not even for a microtask. Each link holds
 * its frames back while the features add their last ones, and then writes them together with LEAVE. The frames are the
 * usual ones, in the usual order, so a member that misses some of them reports a gap or `down`, as it does after a crash.
 */
import { isBusy } from "../channel/intakes.ts"
import type { Engine } from "../node/engine.ts"
import { prepareReceipts } from "./receipts.ts"

/**
 * The exit codes of an orderly shutdown: 0, and those for SIGHUP, SIGINT and SIGTERM, which Next.js exits with, for
 * one.
 */
const orderlyCodes: ReadonlySet<number> = new Set([0, 129, 130, 143])

const fix =
  "await leave() before the process exits; if your framework ends the process, make it wait for that work, " +
  "with a shutdown hook or with the manual's register() for Next.js, or turn off its signal handler"

const leavers = new Set<(isOrderly: boolean) => void>()

const onExit = (code: number): void => {
  for (const leave of leavers) leave(orderlyCodes.has(Number(code)))
}

/** Returns the work that the goodbye abandons. */
const sayGoodbye = (engine: Engine): ReadonlyArray<string> => {
  const { links, log, mailboxes, shutdown, state } = engine
  const write = links.beginLastWrite()
  if (write === undefined) return []
  engine.abandonStep()
  for (const { finishAtExit } of shutdown.participants) finishAtExit?.()
  const abandoned = [...shutdown.participants].flatMap(({ goodbyeAtExit }) => goodbyeAtExit?.() ?? [])
  links.flush()
  if (links.waiting > 0) abandoned.push("messages that are still queued")
  if (state.phase === "running") {
    for (const intake of mailboxes.intakes.read()) if (isBusy(intake)) mailboxes.intakes.noteLoss(intake.senders())
    prepareReceipts(engine)
    engine.dispatch({ _tag: "Leave" })
  }
  const untold = write()
  if (untold.length > 0) {
    const text = `the process is exiting in the middle of a write, so ${untold.join(", ")} may report this node as down; ${fix}`
    log.warn("exit in a write", text, {})
  }
  return abandoned
}

const leaveNow = (engine: Engine): void => {
  const { log, shutdown } = engine
  const abandoned = sayGoodbye(engine).concat(
    [...shutdown.participants].flatMap(({ abandonedAtExit }) => abandonedAtExit?.() ?? [])
  )
  if (abandoned.length === 0) return
  log.warn("exit abandons", `the process is exiting without waiting for ${abandoned.join(" and ")}; ${fix}`, {})
}

/**
 * Makes a node tell its members that it is leaving if the process exits in an orderly way. On any other exit, it only
 * flushes its buffered messages. Returns a function that removes the hook.
 */
export const leaveAtExit = (engine: Engine): (() => void) => {
  const leave = (isOrderly: boolean): void => (isOrderly ? leaveNow(engine) : engine.links.flush())
  if (leavers.add(leave).size === 1) process.on("exit", onExit)
  return () => {
    if (leavers.delete(leave) && leavers.size === 0) process.off("exit", onExit)
  }
}
