/** The requests that the daemon reads, and the responses that its clients read. */
import * as Address from "@gc/core/Address"
import * as fc from "fast-check"
import { EventEmitter } from "node:events"
import type { Socket } from "node:net"
import { epmdCodec as codec, epmdConnection, epmdExtra, epmdTable } from "../internals.ts"
import { parser, refused } from "../parser.ts"
import { bytes, few, hex, hostWords, struct, tagged, u16, u32, u8, word } from "../values.ts"

const latin1 = bytes.map((each) => each.toString("latin1"))
const name = latin1.map((each) => `n${each.replaceAll("\0", "").replaceAll("\n", "")}`)
const entry = struct({ name, port: u16, type: u8, protocol: u8, highest: u16, lowest: u16, extra: latin1 })

const ignore = (): void => {}

/** Returns the request that the daemon has served on a connection that it has not dropped. */
const serve = (chunks: ReadonlyArray<Buffer>) => {
  let served: unknown = refused
  let isOpen = true
  const socket = Object.assign(new EventEmitter(), {
    remoteAddress: "127.0.0.1",
    setTimeout: ignore,
    write: ignore,
    end: ignore,
    destroy: () => (isOpen = false)
  })
  const connection = new epmdConnection.Connection(socket as unknown as Socket, 1, {
    table: new epmdTable.Table(4, 1),
    port: 4_369,
    idleTimeout: 1,
    onRequest: (request) => (served = request),
    onRegistered: ignore,
    onDropped: ignore,
    onNamesChanged: ignore,
    stop: ignore
  })
  for (const chunk of chunks) if (isOpen) socket.emit("data", chunk)
  const result = isOpen ? served : refused
  connection.destroy()
  return result
}

export const epmd = [
  parser<codec.Request>({
    name: "epmd-daemon",
    values: fc.oneof(
      { arbitrary: tagged("Alive2", { entry }), weight: 3 },
      tagged("PortPlease2", { name }),
      fc.constantFrom<codec.Request>({ _tag: "Names" }, { _tag: "Dump" }, { _tag: "Kill" })
    ),
    encode: codec.encodeRequest,
    decode: (_, chunks) => serve(chunks),
    // As Erlang's epmd does, the daemon serves requests with an empty name, which no client writes.
    expected: (request) => request,
    isStream: true
  }),
  parser({
    name: "epmd-alive",
    values: struct({ isRegistered: fc.constant(true), creation: u32 }),
    encode: ({ creation }) => codec.encodeAlive(6, creation),
    decode: (input) => {
      const alive = codec.decodeAlive(input)
      return typeof alive === "object" ? alive : refused
    },
    expected: (alive) => alive
  }),
  parser({
    name: "epmd-port",
    values: struct({ entry: fc.option(entry, { nil: undefined }) }),
    encode: (response) => codec.encodePort(response.entry),
    decode: (input) => codec.decodePort(input) ?? refused
  }),
  parser({
    name: "epmd-names",
    values: struct({ port: u16, lines: few(struct({ name, port: u16 })) }),
    encode: ({ lines, port }) => codec.encodeNames(port, lines),
    decode: (input) => codec.decodeNames(input) ?? refused,
    words: ["name ", " at port ", "\n", "65536"]
  }),
  parser({
    name: "epmd-extra",
    values: fc.tuple(hex(8), word).map(([tag, host]) => `gc1 ${tag} a@${host} tcp://${host}:4371`),
    encode: (extra) => extra,
    decode: (input) => {
      const extra = epmdExtra.parse(input.toString("latin1"), { name: "a", port: 4_371 })
      return extra === undefined ? refused : `gc1 ${extra.tag} ${extra.name} ${Address.format(extra.address)}`
    },
    words: hostWords
  })
]
