/** The clients of `tenantServer.ts`. */
import { connect } from "node:net"
import { type AnswersOf, type OrderOf, serveOrders } from "./orders.ts"

/** The number of streams that are being opened at any time. */
const concurrency = 10

const orders = {
  /** Opens a stream for each path, and waits until each has received this many different lines. */
  connect: async ({ lines, paths, port }: { lines: number; paths: ReadonlyArray<string>; port: number }) => {
    const completions: Array<Promise<void>> = []
    const open = (path: string) =>
      new Promise<void>((resolve, reject) => {
        const { promise, resolve: complete } = Promise.withResolvers<void>()
        completions.push(promise)
        let text = ""
        const socket = connect(port, "127.0.0.1").setEncoding("latin1").on("error", reject)
        socket.write(`GET ${path} HTTP/1.1\r\nhost: bench\r\n\r\n`)
        socket.on("data", (chunk: string) => {
          text += chunk
          if (!text.startsWith("HTTP/1.1 200")) reject(new Error(`the server answered ${text}`))
          if (new Set(text.match(/^\+.*\n/gm)).size === lines) complete()
          resolve()
        })
      })
    const remaining = paths.values()
    const openInTurn = async (): Promise<void> => {
      for (const path of remaining) await open(path)
    }
    await Promise.all(Array.from({ length: concurrency }, openInTurn))
    await Promise.all(completions)
    return true
  }
}

export type Order = OrderOf<typeof orders>
export type Answers = AnswersOf<typeof orders>

serveOrders(orders)
