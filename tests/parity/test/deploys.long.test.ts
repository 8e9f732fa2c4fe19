/**
 * Rolling deploys of real processes, with slow readers and a steady sender. Each seed chooses the sender's API and release, and for
 * each worker its release, its way of reading, its pace and whether its backlog fits into `drainTimeout`.
 */
import { Child, node } from "@gc/harness/Child"
import { asReleased, unpackReleased } from "@gc/harness/lastRelease"
import { seeds } from "@gc/harness/size"
import { beforeAll, describe, expect, it, onTestFinished } from "vitest"
import { cookie } from "./support/sockets.ts"

const forms = ["loop", "listener", "handler", "stream"] as const

interface Process {
  readonly name: string
  readonly form: string
  readonly isReleased: boolean
  /** The time for each message, or between two of them. */
  readonly millis: number
  readonly drainTimeout: number
}

interface Worker extends Process {
  /** How many jobs are waiting when the worker gets its signal. */
  readonly backlog: number
  readonly fits: boolean
}

const planOf = (seed: number): { readonly sender: Process; readonly workers: ReadonlyArray<Worker> } => {
  let state = seed * 7_919
  const below = (limit: number): number => (state = (state * 48_271) % 2_147_483_647) % limit
  // Any four seeds in a row cover all senders, and each of their deploys has all ways of reading.
  const isReleased = seed % 4 >= 2
  const sender = {
    name: "sender",
    form: seed % 2 === 0 ? "node" : "effect",
    isReleased,
    millis: 1 + below(8),
    drainTimeout: 3_000
  }
  const workers = forms.map((form, index): Worker => {
    const fits = index !== seed % forms.length
    const pace = fits
      ? { millis: 25 + below(15), drainTimeout: 40_000 }
      : { millis: 300 + below(100), drainTimeout: 200 }
    return { name: `worker${index}`, form, isReleased: false, backlog: 8 + below(20), fits, ...pace }
  })
  const old = { ...(workers[below(workers.length)] as Worker), name: "old", isReleased: true }
  return { sender, workers: isReleased ? workers : workers.toSpliced(below(workers.length), 0, old) }
}

const launch = (settings: Process, peers: ReadonlyArray<string>): Child => {
  const command = node(new URL("programs/deployed.mjs", import.meta.url), JSON.stringify({ ...settings, seeds: peers }))
  const child = new Child(settings.isReleased ? asReleased(command) : command, {
    name: settings.name,
    env: { GC_COOKIE: cookie }
  })
  onTestFinished(async () => void (await child.kill()))
  return child
}

const numbersAfter = ({ lines }: Child, start: string): Array<number> =>
  lines.filter((line) => line.startsWith(`${start} `)).map((line) => Number(line.slice(start.length)))

/** Lets a worker fall behind, stops it, and checks what has become of its messages. */
const replace = async (sender: Child, worker: Child, plan: Worker): Promise<void> => {
  const { backlog, fits, name } = plan
  const accepted = (): Array<number> => numbersAfter(sender, `accepted ${name}`)
  const done = (kind: string): Array<number> => numbersAfter(worker, `done ${kind}`)
  sender.type(name)
  await worker.until("a first piece of news", () => done("news")[0])
  await sender.until("a backlog", () => accepted().length - done("job").length >= backlog || undefined)
  const published = numbersAfter(sender, `published ${name}`)
  const { code, signal } = await worker.stop("SIGTERM", 60_000)
  await sender.until("the worker's goodbye", () => sender.lines.includes(`left ${name}@127.0.0.1`) || undefined)
  const isReported = sender.lines.includes(`missed ${name}@127.0.0.1`)
  const [jobs, news] = [done("job"), done("news")]

  expect(signal ?? code).toBeOneOf(["SIGTERM", 0])
  expect(jobs).toEqual(accepted().slice(0, jobs.length))
  // The sender may have published before it knew of the worker's topics.
  const awaited = published.filter((number) => number >= (news[0] as number))
  const isComplete = jobs.length === accepted().length && awaited.every((number, index) => news[index] === number)
  expect({ plan, isComplete, isReported }).toEqual({
    plan,
    isComplete: fits,
    isReported: !fits
  })
}

beforeAll(unpackReleased)

describe("a rolling deploy", () => {
  it.for(seeds("1-4", 100))(
    "handles or reports every accepted message, and loses none that fit, with seed %i",
    async (seed) => {
      const plan = planOf(seed)
      const sender = launch(plan.sender, [])
      const [, address = ""] = await sender.matched(/^ready (\S+)\n/m)
      let next = launch(plan.workers[0] as Worker, [address])
      for (const [index, settings] of plan.workers.entries()) {
        const worker = next
        await worker.said("ready\n")
        const successor = plan.workers[index + 1]
        if (successor !== undefined) next = launch(successor, [address])
        await replace(sender, worker, settings)
      }
      expect(sender.outcome).toBeUndefined()
    }
  )
})
