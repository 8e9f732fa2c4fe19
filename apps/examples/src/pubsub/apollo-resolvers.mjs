import { cluster } from "./cluster.mjs"
import { TopicsPubSub } from "./topics-pubsub.mjs"

const pubsub = new TopicsPubSub(cluster.topics("graphql"), {
  gapPayload: { gap: true }
})

export const reportProgress = (job, percent) => pubsub.publish(`job:${job}`, { percent })

export const resolvers = {
  Subscription: {
    progress: {
      subscribe: (_, { job }) => pubsub.asyncIterableIterator(`job:${job}`),
      resolve: (payload, { job }, { db }) => (payload.gap ? db.readProgress(job) : payload.percent)
    }
  }
}
