/**
 * Compares the CPU time of operations, such as entity calls and streamed rows, between builds of gc. The speed of a
 * shared machine changes within a second, so the builds take short turns. Each round has new processes.
 */
import { unpackReleased } from "@gc/harness/lastRelease"
import type { Worker } from "@gc/harness/Worker"
import { fileURLToPath } from "node:url"
import { type Built, chosenOf, homeOf } from "../builds.ts"
import { compiled } from "../cluster/compiled.ts"
import type { Kind as EffectKind } from "../cluster/roles/costs.ts"
import type { Kind as NodeKind } from "../cluster/roles/nodeCosts.ts"
import type { Answers, Order } from "../cluster/roles/turns.ts"
import { ask, withWorkers } from "../cluster/workers.ts"
import { ratioOf } from "../report/statistics.ts"
import { orderOf, roundsOf } from "../rounds.ts"
import { Samples } from "../samples.ts"
import { atMost, type Ratio, type RunContext, type RunSection } from "../section.ts"

type Kind = EffectKind | NodeKind

const sources = {
  Effect: fileURLToPath(new URL("../cluster/roles/costs.ts", import.meta.url)),
  "@gc/node": fileURLToPath(new URL("../cluster/roles/nodeCosts.ts", import.meta.url))
}

export const subjects: ReadonlyArray<Built> = [{ name: "gc" }, { name: "gc-released", isReleased: true }]

const labels: Readonly<Record<Kind, string>> = {
  localEntity: "a call to a local entity",
  remoteEntity: "a call to a remote entity",
  persistedEntity: "a persisted call to a remote entity",
  workflow: "a workflow with three activities",
  smallCall: "a call with 3 fields",
  smallRow: "a row with 3 fields",
  largeCall: "a call with 200 fields",
  largeRow: "a row with 200 fields",
  sparseCall: "a call with 3 of 200 optional fields",
  sparseRow: "a row with 3 of 200 optional fields",
  oneVersion: "one of 200 large rpcs, within a version",
  twoVersions: "one of 200 large rpcs, between two versions",
  topicMessage: "a topic's message",
  subscription: "a subscription",
  channelMessage: "a channel's message",
  topicHandler: "a message to a topic's layerHandler",
  channelHandler: "a message to a channel's layerHandler",
  presenceUpdate: "a presence update",
  nodeTopicMessage: "a topic's message",
  nodeSubscription: "a subscription",
  nodeChannelMessage: "a channel's message",
  nodePresenceUpdate: "a presence update",
  nodeCall: "a call with 3 fields",
  nodeRow: "a row with 3 fields",
  emit: "socket.io's emit",
  fetchSockets: "socket.io's fetchSockets"
}

export const cpuUnit = "µs of CPU"

/** The CPU time of a turn during the warm-up, and that of a measured one, in milliseconds. */
const millis = { warmUp: 1_000, turn: 60 }

/** The numbers of turns for each kind of operation. */
export interface Turns {
  readonly warmUp: number
  readonly measured: number
}

/** The operations that share a process. */
export type Plan =
  | { readonly api: "Effect"; readonly kinds: ReadonlyArray<EffectKind>; readonly turns: Turns }
  | { readonly api: "@gc/node"; readonly kinds: ReadonlyArray<NodeKind>; readonly turns: Turns }

/** Warms the processes of the subjects up, and then lets them take turns with each kind of operation. */
export const takeTurns = async <K>(
  { quick }: RunContext,
  all: ReadonlyArray<readonly [subject: string, process: Worker<Order<K>, Answers>]>,
  { kinds, turns }: { readonly kinds: ReadonlyArray<K>; readonly turns: Turns },
  onTurn: (subject: string, kind: K, costs: Answers["turn"]) => void
): Promise<void> => {
  // The kinds alternate here too, because a new one makes V8 discard code that it has optimised for the others.
  for (let turn = 1; turn <= (quick ? 1 : turns.warmUp); turn++) {
    for (const kind of kinds) {
      await Promise.all(all.map(([, each]) => ask(each, { order: "turn", kind, millis: quick ? 0 : millis.warmUp })))
    }
  }
  for (let turn = 1; turn <= (quick ? 1 : turns.measured); turn++) {
    for (const kind of kinds) {
      for (const [subject, each] of orderOf(all, turn)) {
        onTurn(subject, kind, await ask(each, { order: "turn", kind, millis: millis.turn }))
      }
    }
  }
}

export const measureCosts = async (
  context: RunContext,
  name: string,
  { api, kinds, turns }: Plan
): Promise<Samples> => {
  const source = sources[api]
  const { progress, published, signal } = context
  const samples = new Samples(name)
  const chosen = chosenOf(subjects, context, ({ isReleased }) => !isReleased)
  if (chosen.some(({ isReleased }) => isReleased)) await unpackReleased()
  const programOf = (subject: Built): string =>
    published || subject.isReleased ? compiled(source, homeOf(subject)) : source

  const round = (spawn: (program: string) => Worker<Order<Kind>, Answers>): Promise<void> =>
    takeTurns<Kind>(
      context,
      chosen.map((subject) => [subject.name, spawn(programOf(subject))]),
      { kinds, turns },
      (subject, kind, { bytes, cpu }) => {
        samples.add(subject, labels[kind], cpuUnit, cpu)
        if (kind !== "localEntity") samples.add(subject, labels[kind], "bytes", bytes)
      }
    )
  for (let number = 1; number <= roundsOf(context, 1); number++) {
    progress(`${name}: round ${number}`)
    await withWorkers({ name: `process of ${name}`, program: source, signal }, round)
  }
  return samples
}

/** Returns the ratios of this build to the last release. */
const toLastRelease = (samples: Samples, kinds: ReadonlyArray<Kind>): ReadonlyArray<Ratio> =>
  kinds.flatMap((kind) =>
    ratioOf(samples.of("gc", labels[kind], cpuUnit), samples.of("gc-released", labels[kind], cpuUnit), {
      what: labels[kind],
      likeForLike: "like for like: the same program",
      target: atMost(1.1)
    })
  )

const comparing =
  (name: string, kinds: ReadonlyArray<EffectKind>, turns: Turns): RunSection =>
  async (context) => {
    const samples = await measureCosts(context, name, { api: "Effect", kinds, turns })
    return { name, measurements: samples.measurements, ratios: toLastRelease(samples, kinds) }
  }

/** A remote call runs through so much code that it keeps getting faster for many seconds. */
export const entities: RunSection = comparing("entities", ["localEntity", "remoteEntity", "persistedEntity"], {
  warmUp: 8,
  measured: 100
})

export const schemas: RunSection = comparing(
  "schemas",
  ["smallCall", "smallRow", "largeCall", "largeRow", "sparseCall", "sparseRow"],
  { warmUp: 3, measured: 15 }
)

export const changedSchemas: RunSection = async (context) => {
  const name = "changed-schemas"
  const samples = await measureCosts(context, name, {
    api: "Effect",
    kinds: ["oneVersion", "twoVersions"],
    turns: { warmUp: 3, measured: 20 }
  })
  const ratios = ratioOf(samples.of("gc", labels.twoVersions, cpuUnit), samples.of("gc", labels.oneVersion, cpuUnit), {
    what: "a call between two versions, vs. one within a version",
    likeForLike: "like for like: the same values",
    target: atMost(2)
  })
  return { name, measurements: samples.measurements, ratios }
}
