import * as Result from "effect/Result"
import { track } from "../../KeepAlive.ts"
import { isIp } from "../../protocol/wire/hosts.ts"
import type { Knock, KnockResult } from "../../Transport.ts"
import { noKnock } from "../transport/noKnock.ts"
import { knockResult } from "./errors.ts"

/** The methods that a TCP probe needs from a `node:net` socket. @category models @since 0.1.0 */
export interface KnockingSocket {
  on(event: "error", listener: (error: Error) => void): unknown
  once(event: "connect", listener: () => void): unknown
  destroy(): unknown
  resetAndDestroy(): unknown
}

/** A function that opens a TCP connection without TLS, such as `net.connect`. @category models @since 0.1.0 */
export type ConnectTcp = (options: { readonly host: string; readonly port: number }) => KnockingSocket

/** Makes the `Knock` of a transport over TCP. It fails for host names: a slow DNS server would look like a dead machine. */
export const knockBy =
  (connect: ConnectTcp): Knock =>
  (address, timeout, onResult) => {
    const { host, port } = address
    const socket = isIp(host) ? Result.getOrUndefined(Result.try(() => track(connect({ host, port })))) : undefined
    if (socket === undefined) return noKnock(address, timeout, onResult)
    let isOver = false
    const cancel = (): void => {
      isOver = true
      clearTimeout(timer)
      socket.destroy()
    }
    const end = (result: KnockResult): void => {
      if (isOver) return
      // After a reset, the listener can tell that the connection is over before it reads from it.
      if (result === "accepted") socket.resetAndDestroy()
      cancel()
      onResult(result)
    }
    // After a pause, timers run before the answers that have arrived are read.
    const timer = setTimeout(() => setImmediate(end, "unanswered"), timeout).unref()
    socket.once("connect", () => end("accepted"))
    socket.on("error", (error) => end(knockResult(error)))
    return cancel
  }
