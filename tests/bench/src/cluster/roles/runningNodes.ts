/** A process with the running cluster that the apps of `startup/subscribed.ts` join. */
import { join } from "@gc/node"
import { cookie } from "../../startup/apps/reportStart.ts"
import { type AnswersOf, type OrderOf, serveOrders } from "./orders.ts"

const orders = {
  /** Starts the nodes, and returns the address of the first. */
  start: async ({ count }: { count: number }): Promise<string> => {
    const nodes: Array<string> = []
    for (let index = 0; index < count; index++) {
      const transport = { tcp: { host: "127.0.0.1", port: 0 } }
      const cluster = await join(
        { cluster: "bench", node: `n${index}@127.0.0.1`, cookie, transport, discovery: { static: { nodes } } },
        { environment: false }
      )
      await cluster.topics("chat").subscribe("lobby")
      nodes.push(...cluster.self.addresses)
    }
    return nodes[0] ?? ""
  }
}

export type Order = OrderOf<typeof orders>
export type Answers = AnswersOf<typeof orders>

serveOrders(orders)
