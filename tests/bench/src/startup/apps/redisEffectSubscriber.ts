/** Subscribes with the official client of Redis inside an Effect app, and closes it again. */
import { Effect, Schema } from "effect"
import { createClient } from "redis"
import { address, reportStart } from "./reportStart.ts"

const decode = Schema.decodeSync(Schema.fromJsonString(Schema.Struct({ text: Schema.String })))

const program = Effect.acquireUseRelease(
  Effect.promise(() => createClient({ url: address }).connect()),
  (redis) => Effect.promise(() => redis.subscribe("lobby", (text) => decode(text)).then(reportStart)),
  (redis) => Effect.promise(() => redis.close())
)

await Effect.runPromise(program)
