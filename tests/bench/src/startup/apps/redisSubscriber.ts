/** Subscribes with the official client of Redis, and closes it again. */
import { createClient } from "redis"
import { address, reportStart } from "./reportStart.ts"

const redis = await createClient({ url: address }).connect()
await redis.subscribe("lobby", () => {})
reportStart()
await redis.close()
