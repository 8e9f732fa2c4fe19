/** Makes a program from a seed. A plan is plain data, and it still makes sense if any of its steps is deleted. */
import { makeRandom } from "@gc/core/protocol"

/** The verbs of each feature. One that is listed several times is chosen more often. */
const verbs = {
  channels: ["read", "read", "read", "unread", "close", "cycle", "send", "send", "send", "broadcast", "sendAndClose"],
  topics: ["subscribe", "subscribe", "close", "cycle", "publish", "publish"],
  calls: ["serve", "serve", "close", "cycle", "call", "call", "callAll"],
  streams: ["serve", "serve", "close", "stream", "stream", "stream"],
  presence: ["open", "close", "cycle", "publish", "publish", "update", "end"],
  jobs: ["lead", "lead", "schedule", "close", "cycle"],
  members: ["watch", "unwatch", "annotate", "awaitMembers", "leave", "join"]
} as const

type Feature = keyof typeof verbs

const features = Object.keys(verbs) as Array<Feature>

/** The verbs of correct programs, to which gc promises more. Each is a whole piece of work. */
const correctVerbs = {
  transfers: ["transfer", "transfer", "transfer", "transferAndLeave"],
  lastWords: ["stepDown"],
  stops: ["stop"]
} as const

/** `wrapped` is an Effect app that uses `@gc/node/effect`. */
export type Api = "node" | "effect" | "wrapped"

export interface Step {
  readonly feature: Feature | keyof typeof correctVerbs
  readonly verb: string
  /** The indexes of the acting node, and of the receiver. */
  readonly on: number
  readonly to: number
  readonly name: string
  readonly count: number
  /** The source of all further choices of the step. */
  readonly style: number
  /** What separates the step from the previous one. In a `callback`, ticks run before promises, and otherwise after them. */
  readonly after: "nothing" | "microtask" | "turns" | "millis" | "callback"
}

export interface Plan {
  readonly seed: number
  readonly apis: ReadonlyArray<Api>
  /** After how many operations the fibers of Effect apps yield. */
  readonly maxOps: number
  readonly steps: ReadonlyArray<Step>
}

export const chooser = (seed: number) => {
  const random = makeRandom(seed)
  const below = (limit: number): number => Math.floor(random.next() * limit)
  return { below, pick: <const A>(from: ReadonlyArray<A>): A => from[below(from.length)] }
}

/** Makes the choices that disturb nothing. */
export const plainest: ReturnType<typeof chooser> = { below: () => 1, pick: (from) => from[0] }

/** Out of ten seeds in a row, each feature gets one, channels get a second one, and the last two mix features. */
export const planOf = (seed: number): Plan => {
  const { below, pick } = chooser(seed)
  const own = [...features, "channels" as const][seed % 10]
  const chosen = own === undefined ? [pick(features), pick(features), pick(features)] : [own]
  const kinds = pick<ReadonlyArray<Api>>([["node"], ["effect"], ["node", "effect", "wrapped"]])
  const apis = Array.from({ length: 2 + below(2) }, () => pick(kinds))
  const names = pick([["x"], ["x", "y"]])
  const steps: Array<Step> = []
  for (let left = 15 + below(36); left > 0; left--) {
    const feature = pick(chosen)
    const step: Step = {
      feature,
      verb: pick(verbs[feature]),
      on: below(apis.length),
      to: below(apis.length),
      name: pick(names),
      count: pick([1, 1, 3, 40, 400, 700]),
      style: below(2 ** 30),
      after: pick(["nothing", "microtask", "turns", "millis", "callback", "callback"])
    }
    steps.push(step)
    // A node leaves right after a step, so that the work of that step is still waiting.
    if (below(14) === 0) steps.push({ ...step, feature: "members", verb: "leave", style: below(2 ** 30) })
    if (below(12) === 0) steps.push({ ...step, feature: "members", verb: "join", on: below(apis.length) })
  }
  return { seed, apis, maxOps: below(4) === 0 ? 2_048 : 8 + below(63), steps }
}

/** Makes a correct program. Its fibers yield as rarely as they do by default, so that its readers keep up. */
export const correctPlanOf = (feature: keyof typeof correctVerbs, seed: number): Plan => {
  const { below, pick } = chooser(seed)
  const others = Array.from({ length: 1 + below(2) }, () => pick(["node", "effect", "effect", "wrapped"]))
  const apis = [pick(["node", "wrapped"]), ...others]
  const steps = Array.from({ length: feature === "transfers" ? 8 : 3 }, (_, index): Step => ({
    feature,
    verb: pick(correctVerbs[feature]),
    on: index % apis.length,
    to: below(apis.length),
    name: "x",
    count: 1,
    style: below(2 ** 30),
    after: pick(["microtask", "callback"])
  }))
  return { seed, apis, maxOps: 2_048, steps }
}
