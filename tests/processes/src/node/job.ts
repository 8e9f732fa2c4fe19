/** A job that one member at a time runs. */
import * as Cluster from "@gc/core/Cluster"
import * as Leader from "@gc/core/Leader"
import * as Effect from "effect/Effect"
import { report } from "./reporter.ts"

/** Reports its start and its end. It does not end by itself. */
const job = Effect.acquireUseRelease(
  report({ event: "job", runs: true }),
  () => Effect.never,
  () => report({ event: "job", runs: false })
)

/** Takes part in the job until the process ends, or the node leaves its cluster. */
export const takePart = (cluster: Cluster.Service, options: Leader.Options) =>
  Leader.run("job", job, options).pipe(Effect.provideService(Cluster.Cluster, cluster), Effect.forkChild)
