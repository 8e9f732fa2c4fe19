import * as Result from "effect/Result"
import { track } from "../../os/internal/keepAlive.ts"
import { isIp } from "../../protocol/wire/hosts.ts"
import type { Knock, KnockResult } from "../../transport/Transport.ts"
import { noKnock } from "../../transport/internal/noKnock.ts"
import { knockResult } from "./errors.ts"

/**
 * The methods that a TCP probe needs from a `node:net` socket.
 *
 * @category models
 * @since 0.1.0
 */
interface KnockingSocket {
  on(event: "error", listener: (error: Error) => void): unknown
  once(event: "connect", listener: () => void): unknown
  destroy(): unknown
  resetAndDestroy(): unknown
}

/**
 * A function that opens a TCP connection without TLS, such as `net.connect`.
 *
 * @category models
 * @since 0.1.0
 */
export type ConnectTcp = (options: { readonly host: string; readonly port: number }) => KnockingSocket

/**
 * Creates the TCP probe for a transport, which checks whether anything listens at an address. It only probes IP
 * addresses, because a slow DNS server would look like a dead machine.
 */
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
      // A reset tells the listener that the connection is over before it reads from it.
      if (result === "accepted") socket.resetAndDestroy()
      cancel()
      onResult(result)
    }
    // If this process was paused, the timer fires before a waiting answer is read. `setImmediate` lets the answer go
    // first.
    const timer = setTimeout(() => setImmediate(end, "unanswered"), timeout).unref()
    socket.once("connect", () => end("accepted"))
    socket.on("error", (error) => end(knockResult(error)))
    return cancel
  }
