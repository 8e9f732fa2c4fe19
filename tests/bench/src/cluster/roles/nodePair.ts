import { type Cluster, join } from "@gc/node"

export const host = "127.0.0.1"

const start = (name: string, nodes: ReadonlyArray<string>): Promise<Cluster> =>
  join(
    {
      cluster: "bench",
      node: `${name}@${host}`,
      detector: "wan",
      cookie: `hex:${"5a".repeat(32)}`,
      transport: { tcp: { host, port: 0 } },
      discovery: { static: { nodes } }
    },
    { environment: false, settle: 0, signals: false }
  )

/** Starts two nodes of `@gc/node` on TLS, and waits until they see each other. */
export const startNodePair = async (): Promise<{ readonly sender: Cluster; readonly receiver: Cluster }> => {
  const receiver = await start("receiver", [])
  const sender = await start("sender", receiver.self.addresses)
  await Promise.all([sender.awaitMembers(2), receiver.awaitMembers(2)])
  return { sender, receiver }
}
