/**
 * Measures one round of the section about started keys with one API, and prints its figures as JSON. Its arguments are the API, the number
 * of turns, and the smaller number of keys, which the larger is ten times. It needs `--expose-gc`.
 */
import { setTimeout as sleep } from "node:timers/promises"
import { type Batch, type Cost, measure, ownTime } from "../cache/measure.ts"
import { type CallAll, effectApi, plainApi } from "./keyApis.ts"

/** What some keys take, each. `left` is the heap that remains once they have stopped. */
export interface Growth {
  readonly nanos: number
  readonly bytes: number
  readonly left: number
}

export interface Figures {
  readonly costs: ReadonlyArray<Cost>
  readonly few: Growth
  readonly many: Growth
}

const api = await (process.argv[2] === "effect" ? effectApi() : plainApi())
const [turns = 1, fewKeys = 0] = process.argv.slice(3).map(Number)

let lastKey = 0
const newKeys = (length: number): ReadonlyArray<string> => Array.from({ length }, () => `room-${++lastKey}`)

const [held, started, entities] = [await api.held("held"), await api.started("started"), await api.entities?.()]
const keys = newKeys(fewKeys / 5)
await held.holdAndCall(keys, 50)
const callers = { held: held.call, started: started.call, ...(entities && { entity: entities }) }
const costs: Array<Cost> = []
for (const concurrency of [1, 50]) {
  const batchOf =
    (call: CallAll): Batch =>
    async (some) =>
      void (await call(some, concurrency))
  const subjects = Object.fromEntries(Object.entries(callers).map(([subject, call]) => [subject, batchOf(call)]))
  costs.push(...(await measure(`a call, ${concurrency} at a time`, keys, turns, subjects)))
}
const firstCalls =
  (call: CallAll): Batch =>
  async ({ length }) =>
    void (await call(newKeys(length), 50))
const beginners = { held: firstCalls(held.holdAndCall), started: firstCalls(started.call) }
costs.push(...(await measure("a new key and its first call", keys, turns, beginners)))

/** The presences need a moment to pass on the last changes. */
const heapSize = async (): Promise<number> => {
  await sleep(500)
  globalThis.gc?.()
  return process.memoryUsage().heapUsed
}

const grow = async (count: number): Promise<Growth> => {
  const { call, close } = await api.started(`keys-${count}`)
  const [empty, before] = [await heapSize(), ownTime()]
  await call(newKeys(count), 50)
  const nanos = ((ownTime() - before) * 1_000) / count
  const bytes = ((await heapSize()) - empty) / count
  await close()
  return { nanos, bytes, left: Math.max(0, (await heapSize()) - empty) / count }
}

const figures: Figures = { costs, few: await grow(fewKeys), many: await grow(10 * fewKeys) }
process.stdout.write(`${JSON.stringify(figures)}\n`, () => process.exit())
