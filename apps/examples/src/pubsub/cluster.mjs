/** The node that the other files in this folder import. */
import { join } from "@gc/node"

export const cluster = await join({
  cluster: "shop",
  transport: { tcp: { port: 0 } },
  discovery: { epmd: {} }
})
