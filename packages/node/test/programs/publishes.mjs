// Once "start" is called, this program sends one number per turn of the event loop, so that gc
// buffers them, and then ends without waiting. Its arguments are the configuration, "topics" or
// "channel", and how it ends.
import { join } from "@gc/node"
import { setImmediate } from "node:timers/promises"

const [configuration, kind, ending] = process.argv.slice(2)
const cluster = await join(JSON.parse(configuration), { environment: false, signals: false })
const [topics, channel, other] = [cluster.topics("numbers"), cluster.channel("numbers"), cluster.channel("other")]
const count = await new Promise((resolve) => cluster.serve("start", resolve))
await other.broadcast("first")
for (let number = 0; number < count; number++) {
  if (kind === "topics") topics.publish("x", number)
  else void channel.broadcast(number)
  await setImmediate()
}
if (ending === "crash") throw new Error("this crash is part of the test")
void other.broadcast("last")
if (ending === "leave") await cluster.leave()
process.exit()
