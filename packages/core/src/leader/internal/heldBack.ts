/** Says why a job doesn't start while it has fewer candidates than `minMembers`. */
import * as Duration from "effect/Duration"
import * as Effect from "effect/Effect"
import type { FeatureNode } from "../../cluster/internal/extension/privateParts.ts"
import type { Candidates } from "../protocol/election.ts"

/** The milliseconds between two checks. */
const interval = 5_000

/** The milliseconds for which a job has to be held back before gc warns. Nodes start a few seconds apart. */
const warningDelay = 30_000

/** Warns once each time that the job is held back. */
export const warnIfHeldBack = Effect.fnUntraced(function* (
  { log, timing: { clock } }: FeatureNode,
  job: string,
  read: Effect.Effect<Candidates>
) {
  for (let heldFor = 0; ;) {
    yield* clock.sleep(Duration.millis(interval))
    const { minMembers, others, own } = yield* read
    const candidates = others.length + 1
    const isHeld = candidates < minMembers && ![own, ...others].some(({ runs }) => runs)
    heldFor = isHeld ? heldFor + interval : 0
    if (heldFor !== warningDelay) continue
    const text = `the job ${job} is not starting, because minMembers is ${minMembers} and only ${candidates} ${candidates === 1 ? "node is a candidate" : "nodes are candidates"}; start more nodes, or run gcluster doctor if they are running`
    log("Warn", `held back ${job}`, text, { job, candidates, minMembers })
  }
})
