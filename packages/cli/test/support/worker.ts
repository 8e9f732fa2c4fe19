/** A node with the jobs that its arguments name: `node worker.ts NAME COOKIE PORT SEED JOB...`. `backup` keeps failing, and `mailer` is quarantined. */
import * as Cluster from "@gc/core/Cluster"
import * as Leader from "@gc/core/Leader"
import * as Program from "@gc/core/Program"
import * as Quarantine from "@gc/core/unstable/Quarantine"
import * as Static from "@gc/discovery-static"
import * as Tcp from "@gc/transport-tcp"
import * as Effect from "effect/Effect"
import * as Stream from "effect/Stream"

const [name, cookie, port, seed, ...jobs] = process.argv.slice(2)

const program = Effect.gen(function* () {
  const cluster = yield* Cluster.Cluster
  for (const job of jobs) {
    if (job === "mailer")
      yield* Quarantine.reportQuarantine(cluster, {
        kind: "singleton",
        name: job,
        deaths: 5,
        until: Date.now() + 600_000
      })
    else
      yield* Effect.forkScoped(Leader.run(job, job === "backup" ? Effect.fail("denied") : Effect.never, { settle: 0 }))
  }
  // A signal for which the process keeps running.
  process.on("SIGHUP", () => cluster.unstableInternals().shutdown.begin())
  return yield* Stream.runForEach(cluster.events, ({ _tag, member }) =>
    Effect.sync(() => process.stdout.write(`${_tag} ${member.name} ${JSON.stringify(member.metadata)}\n`))
  )
})

Program.run(
  Effect.scoped(program).pipe(
    Effect.provide(Cluster.layer({ cluster: "orders", node: `${name}@127.0.0.1`, cookie })),
    Effect.provide([Static.layer([`tcp://127.0.0.1:${seed}`]), Tcp.layer({ host: "127.0.0.1", port: Number(port) })])
  )
)
