import { setImmediate as turn } from "node:timers/promises"
import { expect, it } from "vitest"
import { Tunnel } from "../src/internal/tunnel.ts"

it("a tunnel joins short writes while its link is full, instead of starting a send for each", async () => {
  const link = Promise.withResolvers<void>()
  const pieces: Array<Uint8Array> = []
  const tunnel = new Tunnel((piece) => (pieces.push(piece), link.promise))
  const bytes = Buffer.from(Array.from({ length: 5_000 }, (_, index) => index % 251))
  for (const byte of bytes) tunnel.write(Buffer.of(byte))
  await turn()
  expect(pieces.length).toBeLessThan(50)
  link.resolve()
  await turn()
  expect(Buffer.concat(pieces)).toEqual(bytes)
})
