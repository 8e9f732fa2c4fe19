import * as Effect from "effect/Effect"
import { once } from "node:events"
import { createServer, get, type IncomingMessage, type RequestListener } from "node:http"
import type { AddressInfo } from "node:net"
import { createInterface } from "node:readline"
import type { Readable } from "node:stream"

/** Serves HTTP on a free port until the scope closes, and returns the server's URL. */
export const serveHttp = Effect.fnUntraced(function* (listener: RequestListener) {
  const server = createServer(listener)
  yield* Effect.acquireRelease(
    Effect.promise(() => once(server.listen(0, "127.0.0.1"), "listening")),
    () => Effect.sync(() => server.close().closeAllConnections())
  )
  return `http://127.0.0.1:${(server.address() as AddressInfo).port}`
})

/** Collects the lines of a streaming response until the scope closes. Pause the `response` to act as a slow client. */
export const follow = Effect.fnUntraced(function* (url: string) {
  const request = get(url).on("error", () => {})
  yield* Effect.addFinalizer(() => Effect.sync(() => request.destroy()))
  const [response] = (yield* Effect.promise(() => once(request, "response"))) as [IncomingMessage]
  return { lines: linesOf(response), response }
})

/** Returns an array to which each line of the stream is appended as it arrives. */
export const linesOf = (input: Readable): ReadonlyArray<string> => {
  const lines: Array<string> = []
  createInterface({ input })
    .on("line", (line) => lines.push(line))
    .on("error", () => {})
  return lines
}
