/** Streams rows over `node:http`, as one line of JSON each. */
import { once } from "node:events"
import { createServer, get, type IncomingMessage, type ServerResponse } from "node:http"
import type { AddressInfo } from "node:net"
import { serveTurns } from "../../../cluster/roles/turns.ts"
import { rowsOf, rowsPerStream, type Shape } from "./documents.ts"

const host = "127.0.0.1"

const write = async (shape: Shape, response: ServerResponse): Promise<void> => {
  for await (const row of rowsOf(shape)) {
    if (!response.write(`${JSON.stringify(row)}\n`)) await once(response, "drain")
  }
  response.end()
}

const server = createServer(({ url = "" }, response) => void write(url.slice(1) as Shape, response))
const listening = once(server.listen(0, host), "listening")

const read = async (shape: Shape): Promise<void> => {
  await listening
  const { port } = server.address() as AddressInfo
  const [response] = (await once(get({ host, port, path: `/${shape}` }), "response")) as [IncomingMessage]
  let rest = ""
  for await (const chunk of response.setEncoding("utf8")) {
    const lines = `${rest}${chunk}`.split("\n")
    rest = lines.pop() ?? ""
    for (const line of lines) JSON.parse(line)
  }
}

serveTurns(async (shape: Shape) => [rowsPerStream, () => read(shape)])
