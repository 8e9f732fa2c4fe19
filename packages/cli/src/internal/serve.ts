import * as Effect from "effect/Effect"
import type * as Scope from "effect/Scope"
import { createServer, type RequestListener } from "node:http"
import type { AddressInfo } from "node:net"
import { type CliFailure, failure } from "./failure.ts"

/** Serves HTTP on loopback while the scope is open. Returns the port. */
export const serve = (handler: RequestListener, port: number): Effect.Effect<number, CliFailure, Scope.Scope> =>
  Effect.acquireRelease(
    Effect.callback<ReturnType<typeof createServer>, CliFailure>((resume) => {
      const server = createServer(handler)
      server.once("error", (error: NodeJS.ErrnoException) => {
        const why =
          error.code === "EADDRINUSE"
            ? `port ${port} is already in use; choose another with --port, or pass 0 for any free port`
            : `cannot listen on port ${port}: ${error.message}`
        resume(Effect.fail(failure("failed", why)))
      })
      server.listen(port, "127.0.0.1", () => resume(Effect.succeed(server)))
    }),
    (server) =>
      Effect.sync(() => {
        server.close()
        server.closeAllConnections()
      })
  ).pipe(Effect.map((server) => (server.address() as AddressInfo).port))
