import { assert, describe, it } from "@effect/vitest"
import * as Effect from "effect/Effect"
import { chmodSync, mkdtempSync, rmSync, writeFileSync } from "node:fs"
import { tmpdir } from "node:os"
import { join as pathOf } from "node:path"
import { join, at, cookie } from "./joining.ts"
import type { TransportUnderTest } from "./transportUnderTest.ts"
import { startVictim } from "./security/victim.ts"
import { secureServer, servingKey } from "./security/wire.ts"
import { quietly, withOwnMetrics } from "./support.ts"

export const cookies = (subject: TransportUnderTest): void => {
  describe("rotating a cookie", () => {
    it.live("keeps all nodes connected at each step: add the new cookie, swap both, remove the old one", () =>
      Effect.gen(function* () {
        const old = { label: "old", cookie }
        const fresh = { label: "new", cookie: `hex:${"a5".repeat(32)}` }
        const steps = [[old], [old, fresh], [fresh, old], [fresh]]
        for (let index = 0; index + 1 < steps.length; index++) {
          const [before, after] = [steps[index]!, steps[index + 1]!]
          const a = yield* join(subject, { node: "a@127.0.0.1", cookie: before })
          const b = yield* join(subject, { node: "b@127.0.0.1", cookie: after })
          assert.strictEqual((yield* a.connect(at(b.self))).name, "b@127.0.0.1")
          const c = yield* join(subject, { node: "c@127.0.0.1", cookie: after })
          assert.strictEqual((yield* c.connect(at(a.self))).name, "a@127.0.0.1")
        }
        const [first, last] = [yield* join(subject, { cookie: steps[0]! }), yield* join(subject, { cookie: steps[3]! })]
        assert.strictEqual((yield* Effect.flip(last.connect(at(first.self)))).reason, "auth_failed")
      })
    )
  })

  describe("a cookie with a trailing blank", () => {
    const clean = "correct horse battery staple"
    const padded = `${clean} `

    it.live("equals the cookie without it, or in quotes, whichever node dials", () =>
      Effect.gen(function* () {
        for (const security of ["psk", "plain"] as const) {
          const a = yield* join(subject, { node: "a@127.0.0.1", cookie: padded, security })
          const b = yield* join(subject, { node: "b@127.0.0.1", cookie: clean, security })
          const c = yield* join(subject, { node: "c@127.0.0.1", cookie: `"${clean}"\r\n`, security })
          assert.strictEqual((yield* a.connect(at(b.self))).name, "b@127.0.0.1")
          assert.strictEqual((yield* b.connect(at(c.self))).name, "c@127.0.0.1")
          assert.strictEqual((yield* c.connect(at(a.self))).name, "a@127.0.0.1")
        }
      }).pipe(quietly)
    )

    it.live("is only tried once if the peer refuses it", () =>
      withOwnMetrics(
        Effect.gen(function* () {
          const port = yield* secureServer(subject, servingKey(Buffer.alloc(32, 8)), (wire) => void wire.rest())
          const node = yield* startVictim(subject, { cookie: padded })
          yield* node.unchangedBy(Effect.flip(node.connect(port, "psk")), 1)
        })
      ).pipe(quietly)
    )
  })

  describe("a cookie file", () => {
    const inFolder = <A, E, R>(use: (path: string) => Effect.Effect<A, E, R>) =>
      Effect.acquireUseRelease(
        Effect.sync(() => mkdtempSync(pathOf(tmpdir(), "gc-cookie-"))),
        (folder) => use(pathOf(folder, "cookie")),
        (folder) => Effect.sync(() => rmSync(folder, { recursive: true }))
      )

    it.live("is refused with the remedy if other users can read it", () =>
      inFolder((path) =>
        Effect.gen(function* () {
          writeFileSync(path, `${cookie}\n`)
          for (const mode of [0o644, 0o660, 0o604, 0o620]) {
            chmodSync(path, mode)
            const error = yield* Effect.flip(join(subject, { cookie: undefined, cookieFile: path }))
            assert.strictEqual(error.reason._tag, "CookieExposed")
            assert.include(error.message, `chmod 600 ${path}`)
            assert.notInclude(error.message, "5a5a")
          }
          chmodSync(path, 0o600)
          const a = yield* join(subject, { node: "a@127.0.0.1", cookie: undefined, cookieFile: path })
          const b = yield* join(subject, { node: "b@127.0.0.1" })
          assert.strictEqual((yield* a.connect(at(b.self))).name, "b@127.0.0.1")
        })
      )
    )

    it.live("fails with a typed error that does not quote it if it is missing or invalid", () =>
      inFolder((path) =>
        Effect.gen(function* () {
          const absent = yield* Effect.flip(join(subject, { cookie: undefined, cookieFile: path }))
          assert.strictEqual(absent.reason._tag, "CookieUnreadable")
          writeFileSync(path, "hex:abcdef", { mode: 0o600 })
          const short = yield* Effect.flip(join(subject, { cookie: undefined, cookieFile: path }))
          assert.strictEqual(short.reason._tag, "OptionInvalid")
          assert.notInclude(short.message, "abcdef")
          writeFileSync(path, Buffer.from("zwölf große Vögel", "latin1"))
          const legacy = yield* Effect.flip(join(subject, { cookie: undefined, cookieFile: path }))
          assert.strictEqual(legacy.reason._tag, "OptionInvalid")
          assert.include(legacy.message, "provide it as UTF-8")
        })
      )
    )
  })
}
