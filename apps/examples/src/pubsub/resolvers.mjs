/**
 * These resolvers for schema.graphql use topics directly. The process that runs a job commits its progress and then
 * calls `reportProgress`, and the client may be connected to any other process. At a gap, the resolver reads the progress
 * from the database in the context.
 *
 * You can also filter a subscription with `withFilter` from graphql-subscriptions, as in
 * `withFilter((_, { job }) => jobs.subscribe(job), filter)`. Let your filter pass the gaps. In TypeScript, return
 * `subscription[Symbol.asyncIterator]()` instead of the subscription itself.
 */
import { cluster } from "./cluster.mjs"

const jobs = cluster.topics("graphql")

export const reportProgress = (job, percent) => jobs.publish(`job:${job}`, { percent })

export const resolvers = {
  Subscription: {
    progress: {
      subscribe: (_, { job }) => jobs.subscribe(`job:${job}`),
      resolve: (event, { job }, { db }) => (event.type === "gap" ? db.readProgress(job) : event.message.percent)
    }
  }
}
