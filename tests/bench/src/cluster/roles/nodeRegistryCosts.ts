/** A process with two nodes of `@gc/node`, one of which holds the keys of a registry. */
import { setTimeout as sleep } from "node:timers/promises"
import { startNodePair } from "./nodePair.ts"
import { type Batch, calling, keys, serveTurns } from "./turns.ts"

export type Kind = "keyCall" | "hold"

const message = { command: "dim", level: 40 }
const echo = (input: unknown): unknown => input
const visitors = Array.from({ length: 1_000 }, (_, index) => `visitor:${index}`)

const open = async (): Promise<Readonly<Record<Kind, Batch>>> => {
  const { receiver, sender } = await startNodePair()
  const [holder, caller] = await Promise.all([receiver.registry("bench"), sender.registry("bench")])

  /** Waits until the calling node knows whether the last of these keys is held. It sleeps, because a busy wait would be counted. */
  const spread = async (some: ReadonlyArray<string>, isHeld: boolean): Promise<void> => {
    while ((caller.holderOf(some.at(-1) as string) !== undefined) !== isHeld) await sleep(5)
  }
  const visit = async (): Promise<void> => {
    const holds = visitors.map((key) => holder.hold(key, echo))
    await spread(visitors, true)
    for (const hold of holds) hold.end()
    await spread(visitors, false)
  }

  for (const key of keys) holder.hold(key, echo)
  await spread(keys, true)
  let made = 0
  return {
    keyCall: calling(512, () => caller.call(keys[made++ % keys.length] as string, message)),
    hold: [visitors.length, visit]
  }
}

const batches = open()

serveTurns(async (kind: Kind) => (await batches)[kind])
