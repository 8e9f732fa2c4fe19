/** Compares the time from the start of a process until it has subscribed to a topic, over gc and over Redis. */
import { startRedis } from "@gc/harness/redis"
import type { Worker } from "@gc/harness/Worker"
import { setTimeout } from "node:timers/promises"
import { fileURLToPath } from "node:url"
import { type Built, chosenOf, homeOf } from "../builds.ts"
import { compiled } from "../cluster/compiled.ts"
import type { Answers, Order } from "../cluster/roles/runningNodes.ts"
import { ask, withWorkers } from "../cluster/workers.ts"
import { ratioOf } from "../report/statistics.ts"
import { schedule } from "../rounds.ts"
import { Samples } from "../samples.ts"
import { atMost, type RunSection } from "../section.ts"
import { start } from "./startup.ts"

interface Subject extends Built {
  readonly app: string
  /** The subject that gc should match. */
  readonly rival?: string
}

const name = "subscribed"
const what = "from the start of the process until it has subscribed"
const units = ["ms", "ms of CPU"] as const

const subjects: ReadonlyArray<Subject> = [
  { name: "@gc/node", app: "apps/nodeSubscriber.ts", rival: "Redis" },
  { name: "Redis", app: "apps/redisSubscriber.ts" },
  { name: "gc with Effect", app: "apps/effectSubscriber.ts", rival: "Redis with Effect" },
  { name: "Redis with Effect", app: "apps/redisEffectSubscriber.ts" }
]

const isGc = ({ rival }: Subject): boolean => rival !== undefined

/** A node treats peers that have started less than 5 seconds before it as if they were starting too. */
const age = 5_000

export const subscribed: RunSection = async (context) => {
  const { nodes: [size = 3] = [], progress, published, quick, rounds, signal } = context
  const samples = new Samples(name)
  const chosen = chosenOf(subjects, { ...context, subjects: subjects.map((each) => each.name) }, isGc)
  const programOf = (path: string, subject: Built): string => {
    const source = fileURLToPath(new URL(path, import.meta.url))
    return published ? compiled(source, homeOf(subject)) : source
  }
  const starts = quick ? 1 : 5 * rounds
  progress(`${name}: ${starts} new processes each`)

  const measure = async (spawn: (program: string) => Worker<Order, Answers>): Promise<void> => {
    const addressOf = (subject: Subject) =>
      isGc(subject)
        ? ask(spawn(programOf("../cluster/roles/runningNodes.ts", subject)), { order: "start", count: size - 1 })
        : redis.url
    const all = await Promise.all(chosen.map(async (subject) => [subject, await addressOf(subject)] as const))
    if (!quick) await setTimeout(age, undefined, { signal })
    for (const [, [subject, address]] of schedule(all, () => starts)) {
      const values = await start([programOf(subject.app, subject), address], process.cwd(), signal)
      for (const [index, unit] of units.entries()) samples.add(subject.name, what, unit, values[index] ?? NaN)
    }
  }
  const redis = await startRedis()
  try {
    await withWorkers({ name: "running cluster", program: "", signal }, measure)
  } finally {
    await redis.child.kill()
  }

  const ratios = chosen.flatMap(({ name: of, old, rival = "" }) =>
    ratioOf(samples.of(of, what, "ms"), samples.of(rival, what, "ms"), {
      what: "the time until it has subscribed",
      likeForLike: `gc meets ${size - 1} running nodes over TLS, and Redis doesn't encrypt`,
      ...(!old && { target: atMost(1) })
    })
  )
  return { name, measurements: samples.measurements, ratios }
}
