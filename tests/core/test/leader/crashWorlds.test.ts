/**
 * Runs crashing and healthy work side by side on supervised servers, and puts them through random kills, deploys and partitions.
 * No healthy run may be dropped, and one piece of work may never take all servers down.
 */
import { assert, describe, it } from "@effect/vitest"
import { Leader } from "@gc/core"
import { seeds } from "@gc/harness/size"
import { Effect, Layer, Random } from "effect"
import { type Process, supervised } from "../support/supervised.ts"

const interval = 10_000

const pick = <A>(choices: ReadonlyArray<A>) =>
  Effect.map(Random.nextIntBetween(0, choices.length - 1), (index) => choices[index] as A)

const world = Effect.fnUntraced(function* (culprit: "job" | "schedule", seed: number) {
  const hosts = ["a", "b", "c", "d"].slice(0, 2 + (seed % 3))
  const hasStore = yield* Random.nextBoolean
  const fuse = yield* pick([0, 300, 4_000])
  const values = new Map<string, string>()
  const store = Effect.succeed<Leader.Store>({
    get: (key) => Effect.sync(() => values.get(key)),
    set: (key, value) => Effect.sync(() => void values.set(key, value))
  })
  const options = { cron: "*/10 * * * * *", ...(hasStore && { store }) }
  const story: Array<string> = []
  const billed = new Set<number>()
  const seenAt = { billing: 0, outbox: 0, export: 0 }
  let now = (): number => 0
  const tell = (text: string) => void story.push(`${now() / 1_000} ${text}`)
  let isBuggy = false
  let crashes = 0
  /**
   * Without a store, a process that starts out of reach of the other candidates can't know what is overdue, and begins afresh. These are
   * the periods from the last run before such a partition until it has healed.
   */
  const forgotten: Array<{ readonly after: number; readonly until: number }> = []

  const app = ({ crash, host }: Process) => {
    const exporting = Effect.suspend(() => {
      if (!isBuggy) return Effect.sync(() => void (seenAt.export = now()))
      return Effect.sleep(fuse).pipe(
        Effect.andThen(Effect.sync(() => (crashes++, tell(`crash ${host}`)))),
        Effect.andThen(crash)
      )
    })
    const bill = (due: Date) =>
      Effect.map(Effect.sleep(2_000), () => (billed.add(due.getTime()), (seenAt.billing = due.getTime())))
    return Layer.mergeAll(
      culprit === "job"
        ? Leader.layer("export", Effect.forever(Effect.delay(exporting, 1_000)))
        : Leader.layerSchedule("export", options, () => exporting),
      Leader.layerSchedule("billing", options, bill),
      Leader.layer(
        "outbox",
        Effect.forever(
          Effect.delay(
            Effect.sync(() => (seenAt.outbox = now())),
            5_000
          )
        )
      )
    )
  }
  const servers = yield* supervised(hosts, app, seed)
  now = servers.now

  const checkCrashes = (isExcused = false): void => {
    if (servers.takeMostCrashed() === hosts.length && !isExcused)
      assert.fail(`all servers have crashed:\n${story.join("\n")}`)
  }
  const disturb = Effect.fnUntraced(function* () {
    const fault = yield* pick(["kill", "stop", "deploy", "partition"] as const)
    const [oldest = "", ...others] = servers.up.keys()
    const host = yield* pick([oldest, oldest, ...others])
    tell(`${fault} ${host}`)
    if (fault === "partition") {
      checkCrashes()
      const [before, wereUp, after] = [crashes, servers.up.size, seenAt.billing]
      yield* servers.network.partition([[host], hosts.filter((each) => each !== host)])
      yield* servers.pass(yield* Random.nextIntBetween(3, 20))
      yield* servers.network.heal
      if (!hasStore && (crashes > before || wereUp < hosts.length)) forgotten.push({ after, until: now() })
      yield* servers.pass(15)
      // Each side has a leader of its own. With two servers, that is all of them.
      return checkCrashes(hosts.length === 2)
    }
    for (const each of fault === "deploy" ? hosts : [host]) {
      yield* servers.end(each, fault === "kill" ? "kill" : "stop")
      yield* servers.pass(4)
    }
  })

  yield* servers.pass(15)
  isBuggy = true
  for (let round = 0; round < 5; round++) {
    yield* servers.pass(yield* Random.nextIntBetween(1, 30))
    yield* disturb()
  }
  isBuggy = false
  const fixedAt = now()
  const isWell = () => Object.values(seenAt).every((at) => at > fixedAt)
  while (!isWell() && now() < fixedAt + 1_000_000) yield* servers.pass(10)

  const context = `${hosts.length} servers, ${hasStore ? "a" : "no"} store, a fuse of ${fuse} ms:\n${story.join("\n")}\n`
  const dropped = Array.from({ length: seenAt.billing / interval }, (_, index) => (index + 1) * interval).filter(
    (due) => !billed.has(due) && !forgotten.some(({ after, until }) => after < due && due <= until)
  )
  assert.isAbove(crashes, 0, context)
  checkCrashes()
  // Without a store, the runs are only remembered for as long as a server is up.
  if (hasStore || servers.fewest() > 0) assert.deepStrictEqual(dropped, [], context)
  assert.isTrue(isWell(), `${context}${JSON.stringify(seenAt)}`)
})

describe.each(["job", "schedule"] as const)("supervised servers with a %s that crashes them", (culprit) => {
  it.effect.each(seeds(6, 60))("are never all down, and drop no healthy work (seed %i)", (seed) =>
    Random.withSeed(world(culprit, seed), `${culprit} ${seed}`)
  )
})
