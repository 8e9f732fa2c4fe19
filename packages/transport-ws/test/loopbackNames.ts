import * as Effect from "effect/Effect"
import dns from "node:dns"
import { vi } from "vitest"

/** Resolves every host name to 127.0.0.1 until the scope closes. */
export const resolveToLoopback = Effect.acquireRelease(
  Effect.sync(() => {
    const { lookup } = dns
    return vi.spyOn(dns, "lookup").mockImplementation((_host, ...rest) => lookup("127.0.0.1", ...rest))
  }),
  (spy) => Effect.sync(() => spy.mockRestore())
)
