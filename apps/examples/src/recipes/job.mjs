import { join } from "@gc/node"
import { setTimeout } from "node:timers/promises"

const cluster = await join({
  cluster: "shop",
  transport: { tcp: { host: "127.0.0.1", port: 0 } },
  discovery: { epmd: {} }
})

async function poll({ signal }) {
  while (!signal.aborted) {
    console.log("reads the mailbox")
    await setTimeout(1_000, undefined, { signal })
  }
}

cluster.leader("mailbox").run(poll)
