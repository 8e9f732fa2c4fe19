/** Streams values over `node:http`, as one line of JSON each. */
import { once } from "node:events"
import { createServer, get, type IncomingMessage, type ServerResponse } from "node:http"
import type { AddressInfo } from "node:net"

const host = "127.0.0.1"

type Read = (name: string, onValue?: () => void) => Promise<void>

/** Starts a server, and returns a function that reads one of its streams to the end. */
export const serveJsonLines = (valuesOf: (name: string) => AsyncIterable<unknown>): Read => {
  const write = async (name: string, response: ServerResponse): Promise<void> => {
    for await (const value of valuesOf(name)) {
      if (!response.write(`${JSON.stringify(value)}\n`)) await once(response, "drain")
    }
    response.end()
  }
  const server = createServer(({ url = "" }, response) => void write(url.slice(1), response))
  const listening = once(server.listen(0, host), "listening")

  return async (name, onValue) => {
    await listening
    const { port } = server.address() as AddressInfo
    const [response] = (await once(get({ host, port, path: `/${name}` }), "response")) as [IncomingMessage]
    let rest = ""
    for await (const chunk of response.setEncoding("utf8")) {
      const lines = `${rest}${chunk}`.split("\n")
      rest = lines.pop() ?? ""
      for (const line of lines) {
        JSON.parse(line)
        onValue?.()
      }
    }
  }
}
