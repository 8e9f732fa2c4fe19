// Gets SIGTERM while it waits for the entries of another member. The argument is the configuration.
import { join } from "@gc/node"

const cluster = await join(JSON.parse(process.argv[2]), { environment: false })
await cluster.awaitMembers(2)
const opening = cluster.presence("online")
process.kill(process.pid, "SIGTERM")
await opening
process.stderr.write("opened")
