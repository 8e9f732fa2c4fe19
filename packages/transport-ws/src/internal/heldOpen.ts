/**
 * Warns if the app waits for its HTTP server to close, while gc's connections keep that server open.
 *
 * The server waits for the links, the links last until the node leaves, and most apps only leave after their server has
 * closed. Node.js has no public way to take a socket out of a server's count, so the app has to limit its wait. There is
 * no event for the start of a close either, so this file checks the server regularly.
 *
 * An app that has given up waiting looks the same as one that still waits. The warning therefore comes later than the
 * guides' code needs to stop, but before the 10 seconds after which Docker kills a process.
 */
import * as Effect from "effect/Effect"
import type * as Scope from "effect/Scope"
import type { EventEmitter } from "node:events"
import type { Socket } from "node:net"
import type { HttpServer } from "../Ws.ts"

/** The time between two checks, in milliseconds. */
const checkInterval = 1_000

/** How many checks in a row have to find the server waiting. */
const checksForWarning = 9

const warning =
  "your HTTP server cannot finish closing until this node has left, because it shares its port with gc's connections; " +
  "if your app is waiting for it, limit that wait, for example with gracefulShutdownTimeout, or leave the cluster first"

/** Watches a server until the scope closes. Returns the function to call with each socket that gc takes over. @internal */
export const warnIfHeldOpen = Effect.fnUntraced(function* (
  server: HttpServer
): Effect.fn.Return<(socket: Socket) => void, never, Scope.Scope> {
  const run = Effect.runForkWith(yield* Effect.context<never>())
  let sockets = 0
  let checks = 0
  const timer = setInterval(() => {
    // The callback of `server.close()` is such a listener too.
    const isAwaited = (server as Pick<EventEmitter, "listenerCount">).listenerCount("close") > 0
    checks = sockets > 0 && !server.listening && isAwaited ? checks + 1 : 0
    if (checks < checksForWarning) return
    clearInterval(timer)
    run(Effect.logWarning(warning))
  }, checkInterval).unref()
  yield* Effect.addFinalizer(() => Effect.sync(() => clearInterval(timer)))
  return (socket) => {
    // A server that isn't listening gets its sockets from another one, and doesn't wait for them.
    if (!server.listening) return
    sockets++
    socket.once("close", () => sockets--)
  }
}, Effect.uninterruptible)
