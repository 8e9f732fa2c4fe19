import { featureNodeOf } from "../../cluster/internal/extension/opening.ts"
import type { Service } from "../../cluster/internal/service.ts"
import { watchJobs } from "../../leader/internal/memory/watchJobs.ts"
import { answerActivity } from "./activity/answer.ts"

/** Starts what the tools need on every node, whichever features its app uses. */
export const startAlwaysOn = (cluster: Service): void => {
  answerActivity(featureNodeOf(cluster))
  watchJobs(cluster)
}
