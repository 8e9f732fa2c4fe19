import { assert, it } from "@effect/vitest"
import { logTo } from "@gc/harness/logs"
import * as Effect from "effect/Effect"
import { Notices } from "../../../src/sockets/internal/notices.ts"

it.effect("a listener logs a TLS handshake that fails, but not one that times out because a process was paused", () => {
  const lines: Array<string> = []
  return Effect.gen(function* () {
    const notices = new Notices("tcp", "tls://127.0.0.1:4370", yield* Effect.context<never>())
    for (const code of ["ERR_TLS_HANDSHAKE_TIMEOUT", "ERR_SSL_WRONG_VERSION_NUMBER"]) {
      notices.handshakeError(Object.assign(new Error("failed"), { code }))
    }
    assert.lengthOf(lines, 1)
    assert.notInclude(lines[0], "TIMEOUT")
  }).pipe(Effect.provide(logTo(lines)))
})
