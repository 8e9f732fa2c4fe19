import { type Redis, startRedis } from "@gc/harness/redis"
import { beforeAll, describe } from "vitest"
import { behaveAsOne } from "../test/support/behaviour.ts"

describe("three servers of socket.io over Redis, with @socket.io/redis-adapter,", () => {
  let redis: Redis
  beforeAll(async () => {
    redis = await startRedis()
    return () => redis.child.kill()
  })

  behaveAsOne(() => ["redis", redis.url])
})
