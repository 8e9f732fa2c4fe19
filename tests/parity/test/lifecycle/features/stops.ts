/**
 * A correct app stops without a warning, while its peers keep sending. It closes its parts in reverse order, as layers do, and
 * some take a while. An app that drops a backlog, or has never opened a channel, still gets its warning.
 */
import { once } from "node:events"
import { setTimeout as sleep } from "node:timers/promises"
import type { Thing } from "../app.ts"
import type { Step } from "../plan.ts"
import type { Choice, Feature, Run, Scene } from "../scene.ts"

/** What the app has opened, and what a peer keeps doing to it. */
interface Part {
  readonly things: ReadonlyArray<Thing>
  readonly traffic?: () => Promise<unknown>
}

type MakePart = (run: Run, peer: Run, name: string, choice: Choice) => Part

const message = { number: 1, padding: "" }

const ignore = (): undefined => {}

const sending = (run: Run, peer: Run, name: string): Part["traffic"] => {
  const channel = peer.channel(name, false)
  return () => channel.send(run.name, message)
}

const correct: Record<string, MakePart> = {
  reader: (run, peer, name, { below, pick }) => {
    const channel = run.channel(name, run.api === "effect" && below(2) === 0)
    const reader = channel.read(pick(["listener", "loop"]), "off", ignore)
    return { things: below(4) === 0 ? [channel] : [channel, reader], traffic: sending(run, peer, name) }
  },
  sender: (run, peer, name) => ({ things: [run.channel(name, true)], traffic: sending(run, peer, name) }),
  subscriber: (run, peer, name, { pick }) => ({
    things: [run.subscribe(name, pick(["listener", "loop"]), ignore)],
    traffic: () => peer.publish(name, message)
  }),
  bystander: (_, peer, name) => ({ things: [], traffic: () => peer.publish(name, message) }),
  server: (run, peer, name) => {
    const [server] = [run, peer].map((each) => each.serve(name, false, () => sleep(2)))
    const request = { id: 1, behaviour: "slow", items: 0, work: 0 } as const
    return { things: [server], traffic: () => peer.callAll(name, request).result }
  },
  presence: (run, peer, name) => {
    const entry = peer.presence(name, ignore).publish("key", 0)
    let value = 0
    return { things: [run.presence(name, ignore)], traffic: () => entry.update(++value) }
  },
  job: (run, _, name) => ({ things: [run.lead(name, (signal) => once(signal, "abort").then(() => sleep(15)))] })
}

const mistaken: Record<string, MakePart> = {
  misspelling: (run, peer, name) => ({ things: [], traffic: sending(run, peer, name) }),
  backlog: (run, peer, name, { below }) => {
    const channel = run.channel(name, below(2) === 0)
    const reader = channel.read("loop", "off", () => new Promise(ignore))
    return { things: [channel, reader], traffic: sending(run, peer, name) }
  }
}

export const stops = (scene: Scene): Feature => {
  const stop = async (run: Run, { on, style }: Step, choice: Choice): Promise<void> => {
    const { below, pick } = choice
    const peers = scene.running.filter((each) => each !== run)
    const kinds = Array.from({ length: 1 + below(4) }, () => pick(["reader", "reader", ...Object.keys(correct)]))
    const parts = kinds.map((kind, index) => correct[kind](run, pick(peers), `${kind}-${style}-${index}`, choice))
    // A loop of `@gc/node` keeps its backlog.
    const mistake = below(5) > 0 ? undefined : run.api === "effect" ? pick(Object.keys(mistaken)) : "misspelling"
    if (mistake !== undefined) parts.push(mistaken[mistake](run, pick(peers), `mistake-${style}`, choice))
    const things = parts.flatMap((part) => part.things)
    await Promise.all(things.map(({ ready }) => ready))
    const since = performance.now()
    let rounds = 0
    const keepSending = async (): Promise<void> => {
      for (; !run.hasLeft; rounds++) await Promise.allSettled([sleep(2), ...parts.map(({ traffic }) => traffic?.())])
    }
    void scene.settles("the traffic of the peers", keepSending)
    await scene.until("some traffic", () => rounds > 5)
    // Leaving closes the rest.
    for (const thing of things.slice(mistake === undefined ? below(2) * below(things.length + 1) : 0).toReversed()) {
      await thing.close()
      if (below(3) > 0) await sleep(below(25))
    }
    await scene.leave(run, () => run.leave(below(2) === 0))
    await scene.settled()
    // The static lists still name the nodes that have stopped earlier, which gc rightly reports after a while.
    const isOfOldList = (line: string): boolean => line.startsWith("cannot reach a peer that discovery lists")
    const warnings = scene.runs.flatMap((each) => each.warnings.splice(0)).filter((line) => !isOfOldList(line))
    // A channel that goes unread for five seconds deserves its warning, even if a slow machine is the cause.
    if (performance.now() - since < 5_000) {
      const needless = warnings.filter((line) => !line.includes("channel=mistake"))
      scene.check(needless.length === 0, `stopping ${run.name} (${run.api}) caused the warning: ${needless[0]}`)
    }
    scene.check(mistake === undefined || warnings.length > 0, `${run.name} (${run.api}) didn't warn of its ${mistake}`)
    await scene.join(on)
  }
  return { verbs: { stop } }
}
