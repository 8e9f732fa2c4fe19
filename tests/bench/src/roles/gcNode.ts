/** The calls of `@gc/node`: promises and JSON, like those of Moleculer. */
import { type Cluster, join } from "@gc/node"
import { callConcurrently, type Client, type Pair, timeCalls } from "./sink.ts"

const pair = (security: "plain" | "psk"): Pair => {
  const joinAs = (name: string, nodes: ReadonlyArray<string>, secret: string): Promise<Cluster> =>
    join({
      cluster: "bench",
      node: `${name}@127.0.0.1`,
      cookie: `hex:${secret}`,
      security,
      transport: { tcp: { host: "127.0.0.1", port: 0 } },
      discovery: { static: { nodes } }
    })
  return {
    listen: async (_sink, secret) => {
      const cluster = await joinAs("listener", [], secret)
      cluster.serve("echo", ({ text }: { readonly text: string }) => text)
      return cluster.self.addresses.join()
    },
    connect: async (address, secret) => {
      const cluster = await joinAs("dialer", [address], secret)
      await cluster.awaitMembers(2)
      const call = (text: string) => () => cluster.call("echo", { text })
      const client: Client = {
        flood: () => Promise.reject(new Error("gc-node measures only calls")),
        ping: (size, count) => timeCalls(count, call("x".repeat(size))),
        request: (size, count, concurrency) => callConcurrently(count, concurrency, call("x".repeat(size)))
      }
      return () => client
    }
  }
}

/** Over plain TCP. */
export const tcp = pair("plain")
/** Over TCP with the default security, TLS 1.3. */
export const psk = pair("psk")
