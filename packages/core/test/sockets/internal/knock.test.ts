import * as net from "node:net"
import { expect, it } from "vitest"
import * as Address from "../../../src/nodes/Address.ts"
import { knockBy } from "../../../src/sockets/internal/knock.ts"

it("a knock, which tests whether a port is open, fails if its socket cannot be created", () => {
  const results: Array<string> = []
  const knock = knockBy(({ host }) => net.connect({ host, port: -1 }))
  knock(Address.make("tcp", "127.0.0.1", 4370), 1_000, (result) => results.push(result))
  expect(results).toEqual(["failed"])
})
