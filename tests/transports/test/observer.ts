import { assert, describe, it } from "@effect/vitest"
import type * as Cluster from "@gc/core/Cluster"
import * as NodeName from "@gc/core/NodeName"
import type * as Observer from "@gc/core/Observer"
import type * as Peer from "@gc/core/Peer"
import * as Effect from "effect/Effect"
import * as Exit from "effect/Exit"
import * as Option from "effect/Option"
import * as Scope from "effect/Scope"
import { existsSync, mkdtempSync, rmSync } from "node:fs"
import { tmpdir } from "node:os"
import type { StreamOptions } from "@gc/core/StreamOptions"
import { until } from "./support.ts"
import { material } from "./security.ts"
import { join, at } from "./joining.ts"
import { observer, watch } from "./observing.ts"
import type { TransportUnderTest } from "./transportUnderTest.ts"

export const observers = (subject: TransportUnderTest): void => {
  interface Mode {
    readonly name: string
    readonly node: Partial<Cluster.Options>
    readonly options: Partial<Observer.Options>
    readonly own: (name: string) => StreamOptions
  }

  const withCertificate = (name: string): StreamOptions => ({ tls: material(name) })

  const modes: ReadonlyArray<Mode> = [
    { name: "psk", node: {}, options: {}, own: () => ({}) },
    { name: "mtls", node: { security: "mtls" }, options: { security: "mtls" }, own: withCertificate },
    {
      name: "mtls without a cookie",
      node: { security: "mtls", cookie: undefined },
      options: { security: "mtls", cookie: undefined },
      own: withCertificate
    },
    { name: "plain", node: { security: "plain" }, options: { security: "plain" }, own: () => ({}) }
  ]

  const known = ["Up a@127.0.0.1", "Up b@b.test", "Synced"]

  describe("an observer", () => {
    for (const { name, node, options, own } of modes) {
      it.live(`gets the members, their changes, and the end when the node leaves, in ${name} mode`, () =>
        Effect.gen(function* () {
          const a = yield* join(subject, { ...node, node: "a@127.0.0.1" }, own("node-a"))
          const b = yield* join(subject, { ...node, node: "b@b.test" }, own("node-b"))
          yield* a.connect(at(b.self))
          // The certificate of the observer is valid, but for another host than that of its name.
          const watching = yield* watch(
            yield* observer(subject, { ...options, name: "w@10.99.0.1" }, own("node-b")),
            at(a.self)
          )
          yield* until(() => watching.events.length === 3)
          assert.deepStrictEqual(watching.events, known)
          yield* b.leave
          yield* until(() => watching.events.length === 5)
          assert.deepStrictEqual(watching.events.slice(3), ["Updated b@b.test", "Left b@b.test"])
          assert.lengthOf(yield* a.members, 1)
          yield* a.leave
          assert.strictEqual(yield* watching.end, "shutting_down")
        })
      )
    }

    it.live("gets nothing without the cookie or a certificate of the cluster", () =>
      Effect.gen(function* () {
        const psk = yield* join(subject, { node: "a@127.0.0.1" })
        const plain = yield* join(subject, { node: "b@127.0.0.1", security: "plain" })
        const mtls = yield* join(subject, { node: "c@127.0.0.1", security: "mtls" }, withCertificate("node-a"))
        const other = `hex:${"11".repeat(32)}`
        const strangers: ReadonlyArray<readonly [Observer.Observer, Cluster.Service, string]> = [
          [yield* observer(subject, { cookie: other }), psk, "auth_failed"],
          [yield* observer(subject, { cluster: "invoices" }), psk, "auth_failed"],
          [yield* observer(subject, { cookie: other, security: "plain" }), plain, "auth_failed"],
          [yield* observer(subject, { cluster: "invoices", security: "plain" }), plain, "cluster_mismatch"],
          [yield* observer(subject, { security: "mtls" }, { tls: material("foreign") }), mtls, "failed"],
          [yield* observer(subject, { security: "mtls" }, { tls: material("expired") }), mtls, "failed"]
        ]
        for (const [stranger, node, reason] of strangers) {
          const watching = yield* watch(stranger, at(node.self))
          assert.strictEqual(yield* watching.end, reason)
          assert.deepStrictEqual(watching.events, [])
        }
      })
    )

    it.live("refuses a node whose certificate has another name in mtls mode", () =>
      Effect.gen(function* () {
        const liar = yield* join(subject, { node: "a@10.99.0.1", security: "mtls" }, withCertificate("node-a"))
        const watching = yield* watch(
          yield* observer(subject, { security: "mtls" }, withCertificate("node-b")),
          at(liar.self)
        )
        assert.strictEqual(yield* watching.end, "not_admitted")
      })
    )

    it.live("observes only the node that it names, and fails if the node is gone or has no address", () =>
      Effect.gen(function* () {
        const a = yield* join(subject, { node: "a@127.0.0.1" })
        const watcher = yield* observer(subject)
        const wrong = yield* watch(watcher, { ...at(a.self), name: NodeName.make("b@127.0.0.1") })
        assert.strictEqual(yield* wrong.end, "name_mismatch")
        const right = yield* watch(watcher, { ...at(a.self), name: a.self.name })
        yield* until(() => right.events.length === 2)
        const gone = at(a.self)
        yield* a.leave
        assert.strictEqual(yield* (yield* watch(watcher, gone)).end, "refused")
        const unreachable = yield* watch(watcher, { name: "x" } as unknown as Peer.Peer)
        assert.strictEqual(yield* unreachable.end, "failed")
      })
    )

    it.live("has no address, is not announced, and derives the keys of the cluster for discovery", () =>
      Effect.gen(function* () {
        const { context, self } = yield* observer(subject)
        assert.match(self.name, /^observer-[0-9a-f]{8}@/)
        assert.deepStrictEqual(self.addresses, [])
        assert.strictEqual(context.self, self)
        assert.isFalse(context.announce)
        assert.isTrue(Option.isSome(context.key("udp")))
        assert.deepStrictEqual(
          context.keys("udp").map(({ label }) => label),
          ["k0"]
        )
      })
    )

    it.live("stops when its scope closes", () =>
      Effect.gen(function* () {
        const a = yield* join(subject, { node: "a@127.0.0.1" })
        const scope = yield* Scope.fork(yield* Effect.scope)
        const watching = yield* watch(yield* Scope.provide(observer(subject), scope), at(a.self))
        yield* until(() => watching.events.length === 2)
        yield* Scope.close(scope, Exit.void)
        assert.strictEqual(yield* watching.end, "ended")
      })
    )

    it.live("fails for invalid options, and never creates a cookie file", () =>
      Effect.gen(function* () {
        const wrong: ReadonlyArray<readonly [Record<string, unknown>, RegExp]> = [
          [{ cluster: "" }, /"cluster"/],
          [{ cookie: "short" }, /"cookie"/],
          [{ name: "no name" }, /"name"/],
          [{ security: "tls" }, /"security"/],
          [{ allowPlaintext: 1 }, /"allowPlaintext"/],
          [{ nmae: "x@y" }, /"nmae" is unknown.*name/]
        ]
        for (const [options, message] of wrong) {
          assert.match((yield* Effect.flip(observer(subject, options as Partial<Observer.Options>))).message, message)
        }
        const home = mkdtempSync(`${tmpdir()}/gc-observer-`)
        const variable = process.platform === "win32" ? "USERPROFILE" : "HOME"
        const before = process.env[variable]
        process.env[variable] = home
        const error = yield* Effect.flip(observer(subject, { cookie: undefined }))
        process.env[variable] = before
        assert.match(error.message, /cannot read the cookie file \(.*\.gc\.cookie/)
        assert.isFalse(existsSync(`${home}/.gc.cookie`))
        rmSync(home, { recursive: true })
      })
    )
  })
}
