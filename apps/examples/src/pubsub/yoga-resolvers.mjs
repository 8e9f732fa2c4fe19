import { createPubSub } from "graphql-yoga"
import { cluster } from "./cluster.mjs"
import { createEventTarget } from "./topics-event-target.mjs"

const eventTarget = createEventTarget(cluster.topics("graphql"), {
  gapPayload: { gap: true }
})
const pubSub = createPubSub({ eventTarget })

export const reportProgress = (job, percent) => pubSub.publish("job", job, { percent })

export const resolvers = {
  Subscription: {
    progress: {
      subscribe: (_, { job }) => pubSub.subscribe("job", job),
      resolve: (payload, { job }, { db }) => (payload.gap ? db.readProgress(job) : payload.percent)
    }
  }
}
