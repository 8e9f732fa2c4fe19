/** A node that opens presences, participates in the job `report` and has paused work. Prints a line once it has all entries. */
import * as Cluster from "@gc/core/Cluster"
import * as Leader from "@gc/core/Leader"
import * as Presence from "@gc/core/Presence"
import * as Program from "@gc/core/Program"
import * as Quarantine from "@gc/core/unstable/Quarantine"
import * as Static from "@gc/discovery-static"
import * as Tcp from "@gc/transport-tcp"
import * as Effect from "effect/Effect"
import * as Schedule from "effect/Schedule"
import * as Schema from "effect/Schema"

/** The options of a participant. */
export interface Options {
  readonly name: string
  readonly cookie: string
  readonly port: number
  readonly seed: number
  /** For each presence, the keys of this node, and the number of entries to wait for. */
  readonly presences: Readonly<Record<string, readonly [keys: ReadonlyArray<string>, total: number]>>
}

const { cookie, name, port, presences, seed } = JSON.parse(process.argv[2] ?? "") as Options

const program = Effect.gen(function* () {
  yield* Effect.forkScoped(Leader.run("report", Effect.never, { minMembers: 2, settle: 0 }))
  for (const [each, [keys, total]] of Object.entries(presences)) {
    const presence = yield* Presence.make(each, Schema.String)
    for (const key of keys) yield* presence.publish(key, "personal data")
    yield* Effect.repeat(presence.entries, { until: ({ length }) => length === total, schedule: Schedule.spaced(20) })
  }
  const cluster = yield* Cluster.Cluster
  const { members } = cluster
  yield* Quarantine.reportQuarantine(cluster, {
    kind: "singleton",
    name: "mailer",
    deaths: 5,
    until: Date.now() + 600_000
  })
  yield* Effect.repeat(members, {
    until: (all) => all.filter(({ metadata }) => metadata["oldest.report"]?.endsWith("runs")).length === 1,
    schedule: Schedule.spaced(20)
  })
  process.stdout.write("ready\n")
  return yield* Effect.never
})

Program.run(
  Effect.scoped(program).pipe(
    Effect.provide(Cluster.layer({ cluster: "orders", node: `${name}@127.0.0.1`, cookie })),
    Effect.provide([Static.layer([`tcp://127.0.0.1:${seed}`]), Tcp.layer({ host: "127.0.0.1", port })])
  )
)
