/** Moleculer's TCP transporter: events one way, and actions for replies. Its packets are JSON, so messages are strings. */
import { ServiceBroker } from "moleculer"
import { callConcurrently, type Client, type Pair, type Sink, timeCalls } from "../src/roles/sink.ts"

const brokerOf = (nodeID: string, port: number, urls: ReadonlyArray<string>) =>
  new ServiceBroker({
    nodeID,
    logger: false,
    transporter: {
      type: "TCP",
      // A static list on loopback, since UDP discovery would send packets to the network.
      options: { udpDiscovery: false, port, urls: urls.join(","), useHostname: false }
    }
  })

const freePort = async (): Promise<number> => {
  const { createServer } = await import("node:net")
  const server = createServer()
  return new Promise((resolve) => {
    server.listen(0, "127.0.0.1", () => {
      const address = server.address()
      const port = address !== null && typeof address === "object" ? address.port : 0
      server.close(() => resolve(port))
    })
  })
}

const batch = 64

const listen = async (sink: Sink): Promise<string> => {
  const [own, other] = [await freePort(), await freePort()]
  const urls = [`tcp://127.0.0.1:${own}/listener`, `tcp://127.0.0.1:${other}/dialer`]
  const broker = brokerOf("listener", own, urls)
  broker.createService({
    name: "bench",
    actions: {
      echo: (ctx: { readonly params: { readonly text: string } }) => ctx.params.text
    },
    events: {
      "bench.note": (ctx: { readonly params: { readonly text: string } }) => sink.count(ctx.params.text.length)
    }
  })
  await broker.start()
  return `${other} ${urls.join(" ")}`
}

const connect = async (address: string): Promise<(variant: string) => Client> => {
  const [port, ...urls] = address.split(" ")
  const broker = brokerOf("dialer", Number(port), urls)
  await broker.start()
  await broker.waitForServices("bench", 60_000, 100)
  const call = (text: string) => () => broker.call("bench.echo", { text })
  const client: Client = {
    flood: async (size, count) => {
      const text = "x".repeat(size)
      for (let index = 0; index < count;) {
        const writes: Array<Promise<unknown>> = []
        // The promise of an event resolves after the write to the socket.
        for (const end = Math.min(count, index + batch); index < end; index++) {
          writes.push(broker.emit("bench.note", { text }))
        }
        await Promise.all(writes)
      }
    },
    ping: (size, count) => timeCalls(count, call("x".repeat(size))),
    request: (size, count, concurrency) => callConcurrently(count, concurrency, call("x".repeat(size)))
  }
  return () => client
}

/** Two nodes with the defaults of the TCP transporter, without its UDP discovery. */
export const pair: Pair = { listen, connect }
