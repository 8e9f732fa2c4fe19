import { assert, describe, it } from "@effect/vitest"
import * as Effect from "effect/Effect"
import { once } from "node:events"
import * as net from "node:net"
import { mtls, node, plain, psk } from "./security.ts"
import { pair } from "./peers.ts"
import type { TransportUnderTest } from "./transportUnderTest.ts"

type Methods = Record<"setKeepAlive" | "setNoDelay", (...given: ReadonlyArray<unknown>) => unknown>

/** Returns the methods that the handles of all TCP sockets in Node share, with and without TLS. */
const handles = async (): Promise<Methods> => {
  const server = net.createServer().listen(0, "127.0.0.1")
  await once(server, "listening")
  const { _handle } = server as unknown as { readonly _handle: object }
  server.close()
  return Object.getPrototypeOf(_handle) as Methods
}

/** Records the options set on each TCP socket of this process, until the scope closes. */
const settings = Effect.gen(function* () {
  const methods = yield* Effect.promise(handles)
  const { setKeepAlive, setNoDelay } = methods
  const sockets = new Map<unknown, object>()
  const noting = (name: keyof Methods, method: Methods[keyof Methods]): Methods[keyof Methods] =>
    function (this: unknown, ...given) {
      sockets.set(this, { ...sockets.get(this), [name]: given.slice(0, 2) })
      return Reflect.apply(method, this, given)
    }
  yield* Effect.acquireRelease(
    Effect.sync(() => {
      methods.setKeepAlive = noting("setKeepAlive", setKeepAlive)
      methods.setNoDelay = noting("setNoDelay", setNoDelay)
    }),
    () => Effect.sync(() => Object.assign(methods, { setKeepAlive, setNoDelay }))
  )
  return sockets
})

export const socketOptions = (subject: TransportUnderTest): void => {
  describe("both sockets of a connection", () => {
    it.live.each(["plain", "psk", "mtls"] as const)("have TCP_NODELAY and keep-alive in %s mode", (mode) =>
      Effect.gen(function* () {
        const sockets = yield* settings
        yield* pair(subject, { ...node("node-a"), keepAlive: "7 seconds" }, { plain, psk, mtls }[mode])
        const expected = { setKeepAlive: [true, 7], setNoDelay: [true] }
        assert.deepStrictEqual([...sockets.values()], [expected, expected])
      })
    )
  })
}
