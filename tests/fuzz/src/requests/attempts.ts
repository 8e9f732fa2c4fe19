/** Generates malformed, truncated and reset requests, and sends them to a port of loopback. */
import * as fc from "fast-check"
import { connect } from "node:net"
import { setTimeout as delay } from "node:timers/promises"

/** The bytes that a client writes, and how it ends the connection. */
export interface Attempt {
  /** Each is written separately, as Latin-1. */
  readonly pieces: ReadonlyArray<string>
  readonly ending: "reset" | "close" | "halfClose"
  /** Whether the client gives the server a moment to answer before it ends the connection. */
  readonly isPatient: boolean
}

/** Mostly the usual value, so that a request gets past most checks before it fails one. */
const mostly = (usual: string, ...others: ReadonlyArray<string>): fc.Arbitrary<string> =>
  fc.oneof({ weight: 5, arbitrary: fc.constant(usual) }, { weight: 1, arbitrary: fc.constantFrom(...others) })

const noise = fc.uint8Array({ maxLength: 80, size: "max" }).map((bytes) => Buffer.from(bytes).toString("latin1"))

/** The end of a request's headers, with its body. Most bodies are incomplete or invalid. */
const bodies = fc.constantFrom(
  "\r\n",
  "\r\n",
  "Content-Length: 5\r\n\r\n",
  "Content-Length: 5\r\n\r\nhe",
  "Content-Length: 5\r\n\r\nhello",
  "Content-Length: -1\r\n\r\n",
  "Expect: 100-continue\r\nContent-Length: 5\r\n\r\n",
  `Content-Length: 200000\r\n\r\n${"x".repeat(100_000)}`,
  "Transfer-Encoding: chunked\r\n\r\n",
  "Transfer-Encoding: chunked\r\n\r\n5\r\nhello\r\n0\r\n\r\n",
  "Transfer-Encoding: chunked\r\n\r\nnonsense\r\n"
)

const httpRequests = (paths: ReadonlyArray<string>, header: string): fc.Arbitrary<string> =>
  fc
    .tuple(
      mostly("GET ", "POST ", "HEAD ", "OPTIONS ", "CONNECT ", "PRI "),
      fc.oneof(...paths.map((path) => mostly(path, "/other", "//[", "/%", "*", `${path}\xff`))),
      mostly(" HTTP/1.1\r\n", " HTTP/1.0\r\n", " HTTP/2.0\r\n", "\r\n"),
      mostly("Host: localhost\r\n", "Host: [\r\n", ""),
      mostly(header, "", "Origin: http://elsewhere.test\r\n", "Origin: [\r\n", `Cookie: ${"x".repeat(20_000)}\r\n`),
      fc.constantFrom("websocket", "websocket", "websocket", "h2c", "").map(upgradeHeaders),
      mostly("Sec-WebSocket-Version: 13\r\n", "Sec-WebSocket-Version: 8\r\n", ""),
      mostly("Sec-WebSocket-Key: AAAAAAAAAAAAAAAAAAAAAA==\r\n", "Sec-WebSocket-Key: short\r\n", ""),
      bodies
    )
    .map((parts) => parts.join(""))

const upgradeHeaders = (protocol: string): string =>
  protocol === "" ? "" : `Connection: upgrade\r\nUpgrade: ${protocol}\r\n`

/** The first bytes of a TLS handshake, and the requests of epmd for all names, for one port and for a registration. */
const openings = fc.constantFrom(
  "\x16\x03\x01\x00\x40\x01\x00\x00\x3c\x03\x03",
  "\x00\x01n",
  "\x00\x02za",
  "\x00\x0ex\x10\x00M\x00\x00\x06\x00\x05\x00\x01a\x00\x00"
)

/** Attempts whose HTTP requests mostly have one of the paths, and the header that the server asks for. */
export const attempts = (paths: ReadonlyArray<string>, header = ""): fc.Arbitrary<Attempt> => {
  const whole = fc.oneof({ weight: 6, arbitrary: httpRequests(paths, header) }, openings, noise)
  const truncated = fc.tuple(whole, fc.nat()).map(([text, at]) => text.slice(0, at % (text.length + 1)))
  const pipelined = fc.tuple(whole, whole).map((texts) => texts.join(""))
  return fc.record({
    pieces: fc.array(fc.oneof({ weight: 4, arbitrary: whole }, truncated, pipelined), { minLength: 1, maxLength: 2 }),
    ending: fc.constantFrom("reset", "reset", "close", "halfClose"),
    isPatient: fc.boolean()
  })
}

/**
 * Makes an attempt, and resolves to the start of the answer once the connection has closed. A patient client waits `moment`
 * milliseconds for an answer. The silence of a server is no failure.
 */
export const send = async (port: number, { ending, isPatient, pieces }: Attempt, moment: number): Promise<string> => {
  let answer = ""
  const socket = connect({ port, host: "127.0.0.1", noDelay: true }).on("error", () => {})
  const closed = new Promise((resolve) => socket.once("close", resolve))
  socket.setEncoding("latin1").on("data", (text: string) => (answer ||= text))
  await new Promise((resolve) => socket.once("connect", resolve).once("close", resolve))
  for (const piece of pieces) {
    socket.write(piece, "latin1")
    if (isPatient) await delay(moment)
  }
  if (ending === "halfClose")
    await Promise.race([new Promise((resolve) => socket.end().once("end", resolve)), delay(moment)])
  if (ending === "reset" && !socket.writableEnded) socket.resetAndDestroy()
  else socket.destroy()
  // Only the server is under test, so nothing depends on this end.
  await Promise.race([closed, delay(1_000, undefined, { ref: false })])
  return answer
}
