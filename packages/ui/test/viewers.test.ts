import { once } from "node:events"
import { createServer, get, type IncomingMessage, type ServerResponse } from "node:http"
import type { AddressInfo } from "node:net"
import { afterEach, assert, beforeEach, describe, expect, it, vi } from "vitest"
import type { Update } from "../src/internal/update.ts"
import { Viewers } from "../src/internal/viewers.ts"

const server = createServer()
beforeEach(async () => {
  await once(server.listen(0, "127.0.0.1"), "listening")
})
afterEach(() => {
  vi.useRealTimers()
  server.closeAllConnections()
  server.close()
})

/** Opens a page that does not read yet, with the response that is written to it. */
const open = async (): Promise<{ readonly page: IncomingMessage; readonly response: ServerResponse }> => {
  const request = get({ host: "127.0.0.1", port: (server.address() as AddressInfo).port })
  const [, response] = (await once(server, "request")) as [IncomingMessage, ServerResponse]
  response.flushHeaders()
  const [page] = (await once(request, "response")) as [IncomingMessage]
  return { page, response }
}

const everything = (): Update => ({ reset: true, at: 7 })

describe("an open page", () => {
  it("gets no updates while it reads too slowly, and gets the whole state once it has caught up", async () => {
    const { page, response } = await open()
    const viewers = new Viewers()
    viewers.add(response, everything)
    const large: Update = { at: 1, cluster: "x".repeat(1_000_000) }
    let sent = 0
    for (let before = -1; response.writableLength > before; sent++) {
      before = response.writableLength
      viewers.send(large)
    }
    assert.isAtLeast(sent, 4)
    assert.isBelow(response.writableLength, 8_000_000)
    let text = ""
    page.setEncoding("utf8").on("data", (part: string) => (text += part))
    const first = 'data: {"reset":true,"at":7}\n\n'
    await expect.poll(() => text.endsWith(first) && text.length > 1_000_000, { timeout: 20_000 }).toBe(true)
    assert.lengthOf(text.split("data: "), sent + 2, "it got every update that was sent in time, and then the state")
    viewers.send({ at: 2 })
    await expect.poll(() => text.endsWith('data: {"at":2}\n\n')).toBe(true)
    viewers.end()
  })

  it("gets no more updates after the server has ended its response, even if it has not read everything", async () => {
    const { page, response } = await open()
    vi.useFakeTimers({ toFake: ["setInterval", "clearInterval"] })
    const viewers = new Viewers()
    viewers.add(response, everything)
    assert.strictEqual(vi.getTimerCount(), 1)
    viewers.send({ at: 1, cluster: "x".repeat(5_000_000) })
    const failures: Array<Error> = []
    response.on("error", (error) => failures.push(error))
    viewers.end()
    viewers.send({ at: 2 })
    page.resume()
    await once(page, "end")
    assert.deepStrictEqual(failures, [])
    assert.strictEqual(vi.getTimerCount(), 0)
  })
})
