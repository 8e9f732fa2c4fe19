import { until } from "@gc/harness/until"
import * as Effect from "effect/Effect"
import { once } from "node:events"
import { get } from "node:http"
import type { Socket } from "node:net"
import { assert } from "vitest"

const headers = {
  connection: "upgrade",
  upgrade: "websocket",
  "sec-websocket-version": "13",
  "sec-websocket-key": Buffer.alloc(16).toString("base64")
}

/** Together, these messages are larger than a server's limit and the buffers of the operating system. */
const flood = { count: 70, burst: 14, text: "x".repeat(900_000) }

/** Opens a WebSocket that sends the short `greeting`, if there is one, and doesn't read. */
const connectSlowReader = Effect.fnUntraced(function* (url: string, greeting?: string) {
  const upgrade = yield* Effect.promise(() => once(get(url.replace("ws:", "http:"), { headers }), "upgrade"))
  const slow = (upgrade[1] as Socket).on("error", () => {})
  yield* Effect.addFinalizer(() => Effect.sync(() => slow.destroy()))
  // This is a text frame with a mask of zeros.
  if (greeting !== undefined)
    slow.write(Buffer.from([0x81, 0x80 | greeting.length, 0, 0, 0, 0, ...Buffer.from(greeting)]))
  return slow
})

/** Connects a slow reader to each URL, and checks that all are disconnected, while the `readers` keep receiving what you `say`, even in a burst. */
export const assertDisconnectsSlowReaders = Effect.fnUntraced(function* (
  urls: ReadonlyArray<string>,
  readers: ReadonlyArray<WebSocket>,
  say: (text: string) => void,
  greeting?: string
) {
  const slowReaders = yield* Effect.forEach(urls, (url) => connectSlowReader(url, greeting))
  let received = 0
  for (const reader of readers)
    reader.addEventListener("message", ({ data }) => (received += Number(data.length >= flood.text.length)))
  for (let sent = 1; sent <= flood.count; sent++) {
    say(flood.text)
    if (sent % flood.burst === 0)
      yield* until("the readers have the whole burst", () => received === sent * readers.length)
  }

  const nearlyAll = 0.9 * flood.count * flood.text.length
  for (const slow of slowReaders) {
    let hasCloseFrame = false
    slow.on("data", (chunk: Buffer) => (hasCloseFrame = chunk.at(-2) === 0x88 && chunk.at(-1) === 0))
    yield* until(
      "the slow client has read everything",
      () => slow.closed || hasCloseFrame || slow.bytesRead > nearlyAll
    )
    assert.isBelow(slow.bytesRead, nearlyAll)
  }
})
