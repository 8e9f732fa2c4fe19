/** The memory of both processes while the receiver stops reading and the sender sends as much as it can. */
import { setTimeout as sleep } from "node:timers/promises"
import { roundsOf, schedule } from "../rounds.ts"
import type { RunContext, RunSection } from "../section.ts"
import { Samples } from "../samples.ts"
import { chosen, type Subject } from "./subjects.ts"
import { LinkPair } from "./pair.ts"

const size = 16_384
/** 256 MiB of messages. */
const count = 16_384
const mebibyte = 2 ** 20

/** The fastest sender of each program. */
const measured = ["slab", "slab-tls", "ws-send", "gc-tcp-batch", "gc-psk-batch", "gc-ws-batch"]

const inQuick = new Set(["slab", "gc-tcp-batch", "moleculer"])

const isMeasured = ({ name, rival, variant = name }: Subject): boolean => rival === true || measured.includes(variant)

const notes: Record<string, string> = {
  moleculer: "events have no backpressure: each one waits in its handler",
  "effect-rpc": "a call without a result is acknowledged when its handler starts: each one waits there"
}

const rssOf = async (pair: LinkPair) => {
  const [listener, dialer] = await Promise.all([pair.listener({ order: "usage" }), pair.dialer({ order: "usage" })])
  return { listener: listener.rssBytes, dialer: dialer.rssBytes, sent: dialer.sent, problem: dialer.problem }
}

const sample = async (context: RunContext, subject: Subject, samples: Samples): Promise<void> => {
  const { name, variant = name } = subject
  const pair = await LinkPair.start(context, subject)
  try {
    await pair.listener({ order: "expect", variant, mode: "count", size, count: 64 })
    await Promise.all([pair.dialer({ order: "flood", variant, size, count: 64 }), pair.listener({ order: "arrival" })])
    const before = await rssOf(pair)
    await pair.listener({ order: "expect", variant, mode: "unread", size, count })
    await pair.dialer({ order: "overload", variant, size, count })
    const peak = { ...before }
    const until = performance.now() + (context.quick ? 500 : 1_500)
    while (performance.now() < until) {
      await sleep(100, undefined, { signal: context.signal })
      const now = await rssOf(pair)
      peak.listener = Math.max(peak.listener, now.listener)
      peak.dialer = Math.max(peak.dialer, now.dialer)
      peak.sent = now.sent
      peak.problem = now.problem
    }
    const what = "messages of 16 KiB to a stopped reader"
    const note = peak.problem === "" ? notes[name] : `the link was lost: ${peak.problem}`
    samples.add(name, what, "MiB more at the sender", (peak.dialer - before.dialer) / mebibyte, note)
    samples.add(name, what, "MiB more at the receiver", (peak.listener - before.listener) / mebibyte)
    samples.add(name, what, "MiB taken by send", (peak.sent * size) / mebibyte)
  } finally {
    pair.kill()
  }
}

/** Measures the growth of the resident memory of both processes, up to its maximum. */
export const memory: RunSection = async (context) => {
  const samples = new Samples("memory")
  const all = chosen(context)
    .filter(isMeasured)
    .filter(({ name, variant = name }) => !context.quick || context.subjects !== undefined || inQuick.has(variant))
  // Memory varies little between rounds.
  for (const [round, subject] of schedule(all, () => roundsOf(context, 1))) {
    context.signal.throwIfAborted()
    context.progress(`memory: round ${round}, ${subject.name}`)
    try {
      await sample(context, subject, samples)
    } catch (error) {
      context.signal.throwIfAborted()
      const reason = error instanceof Error ? error.message : String(error)
      context.progress(`memory: skips ${subject.name}: ${reason}`)
    }
  }
  return { name: "memory", measurements: samples.measurements, ratios: [] }
}
