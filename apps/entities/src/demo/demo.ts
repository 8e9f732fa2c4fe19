/** The demo: three processes share the carts of a shop, one is killed and returns, then all leave. */
import { now } from "@gc/harness/clock"
import { isInstalled } from "@gc/harness/postgres"
import { runTask } from "@gc/harness/runTask"
import { HarnessError, type Slot } from "@gc/harness/slots"
import * as Effect from "effect/Effect"
import type { Options } from "../arguments.ts"
import { prepareSite } from "../faults/site.ts"
import type { RunnerFleet } from "../harness/fleet.ts"
import type { RunnerProcess } from "../harness/runnerProcess.ts"
import { displayFor } from "./display.ts"
import { type Step, stepNames, type StepName, type Summary } from "./steps.ts"

const titles = { sqlite: "SQLite", postgres: "PostgreSQL" } as const

/** The first process calls each cart ten times per second. With a dozen carts, one run in forty would leave a process without any. */
const shop = { carts: 30, callEvery: [100, 1_000], lockExpiration: 35_000 } as const

const short = ({ name }: { readonly name: string }): string => name.split("@", 1)[0] ?? name

/** Succeeds with whether all went well. No process of the demo is left when it ends. */
const demo = Effect.fnUntraced(function* ({ database, json, within }: Options) {
  const problems: Array<string> = []
  const steps: Partial<Record<StepName, Step>> = {}
  let fleet: RunnerFleet | undefined
  const display = yield* Effect.acquireRelease(
    Effect.sync(() => displayFor(json, titles[database], () => fleet)),
    ({ close }) => Effect.sync(close)
  )

  /** Shows a step, and runs its work, which returns the duration in milliseconds. */
  const step = (name: StepName, about: Step, work: Effect.Effect<number, HarnessError>) =>
    Effect.gen(function* () {
      display.enter(name, about)
      const millis = yield* Effect.timeoutOrElse(work, {
        duration: within,
        orElse: () =>
          Effect.fail(new HarnessError({ what: `the step "${name}" was not complete within ${within / 1_000} s` }))
      })
      steps[name] = { ...about, millis }
      display.seen(name, steps[name])
    })

  const play = Effect.gen(function* () {
    if (database === "postgres" && !isInstalled()) {
      return yield* new HarnessError({
        what: "PostgreSQL is not installed: install Debian's package postgresql, or omit --postgres"
      })
    }
    const site = yield* prepareSite({ system: "gc", database, shop })
    fleet = site.fleet
    yield* story(site.fleet, step)
  })

  const finish = Effect.suspend(() => {
    const overlaps = fleet?.overlaps.length ?? 0
    const isSeen = stepNames.every((name) => steps[name]?.millis !== undefined)
    const ok = isSeen && overlaps === 0 && problems.length === 0
    const summary: Summary = { event: "summary", ok, database, steps, overlaps, problems }
    return Effect.sync(() => {
      display.finish(summary)
      return ok
    })
  })
  const closed = Effect.suspend(() => fleet?.close ?? Effect.succeed([]))
  return yield* play.pipe(
    Effect.catch(({ message }) => Effect.sync(() => void problems.push(message))),
    Effect.onInterrupt(() =>
      Effect.sync(() => void problems.push("stopped by a signal")).pipe(Effect.andThen(closed), Effect.andThen(finish))
    ),
    Effect.andThen(closed),
    Effect.andThen(finish)
  )
}, Effect.scoped)

type Enter = (
  name: StepName,
  about: Step,
  work: Effect.Effect<number, HarnessError>
) => Effect.Effect<void, HarnessError>

/** The steps, from the first process to the last one that leaves. */
const story = Effect.fnUntraced(function* (fleet: RunnerFleet, step: Enter) {
  /** Waits until the carts have settled, and returns the time from `from` until the last one moved. */
  const settledSince = (from: number) => Effect.map(fleet.settled, () => fleet.movedAt - from)
  const began = now()
  yield* step(
    "share",
    {},
    Effect.andThen(
      fleet.open,
      Effect.sync(() => fleet.movedAt - began)
    )
  )

  const [, victim] = fleet.live as [RunnerProcess, RunnerProcess]
  const carts = fleet.cartsOf(victim)
  const about = { node: short(victim), carts: carts.length }
  const takeover = Effect.flatMap(fleet.kill(victim), (at) =>
    Effect.map(fleet.answeredElsewhere(carts, victim), (done) => done - at)
  )
  yield* step("kill", about, takeover)

  const slot = fleet.slots[1] as Slot
  const restart = Effect.flatMap(fleet.prepare([slot]), ([next]) =>
    settledSince(fleet.join(next as RunnerProcess, slot))
  )
  yield* step("return", { node: about.node }, restart)

  const leave = Effect.suspend(() => {
    const at = now()
    return Effect.flatMap(fleet.close, (late) =>
      late.length === 0
        ? Effect.succeed(now() - at)
        : Effect.fail(new HarnessError({ what: `${late.join(", ")} did not end in time and was killed` }))
    )
  })
  yield* step("leave", {}, leave)
})

/** Runs the demo as the one task of this process. */
export const run = (options: Options): void => runTask(demo(options))
