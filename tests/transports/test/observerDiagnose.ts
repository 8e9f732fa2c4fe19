import { assert, describe, it } from "@effect/vitest"
import type * as Cluster from "@gc/core/Cluster"
import type * as Observer from "@gc/core/Observer"
import * as Peer from "@gc/core/Peer"
import { Reason } from "@gc/core/unstable/Errors"
import * as Effect from "effect/Effect"
import * as Logger from "effect/Logger"
import * as net from "node:net"
import type { StreamOptions } from "@gc/core/StreamOptions"
import { until, withOwnMetrics } from "./support.ts"
import { material } from "./security.ts"
import { blackhole, refusingPort } from "./peers.ts"
import { join, at } from "./joining.ts"
import { observer, watch } from "./observing.ts"
import { addressAt, type TransportUnderTest } from "./transportUnderTest.ts"

export const observerDiagnoses = (subject: TransportUnderTest): void => {
  const other = `hex:${"11".repeat(32)}`

  const mtls = { security: "mtls" } as const
  const plain = { security: "plain" } as const
  const bare = { ...mtls, cookie: undefined }

  const tls = (name: string, ca?: string): StreamOptions => ({ tls: material(name, ca) })

  /** A node, an observer, and the expected diagnosis of the node by the observer. */
  interface Case {
    readonly what: string
    readonly node: readonly [options: Partial<Cluster.Options>, own?: StreamOptions]
    readonly from: readonly [options: Partial<Observer.Options>, own?: StreamOptions]
    readonly step: Cluster.DiagnosisStep["step"]
    readonly reason: Cluster.DiagnosisReason
    readonly detail: RegExp
    /** The row of the table whose remedy is given. */
    readonly row: Reason.Reason
    /** Whether the node has authenticated, although it refuses the observer. */
    readonly known?: true
  }

  const cases: ReadonlyArray<Case> = [
    {
      what: "another cookie over TLS",
      node: [{ cookie: other }],
      from: [{}],
      step: "secure",
      reason: "wrong_cookie",
      detail: /DECRYPT_ERROR|ILLEGAL_PARAMETER/,
      row: "wrong_cookie"
    },
    {
      what: "another cookie without TLS",
      node: [{ ...plain, cookie: other }],
      from: [plain],
      step: "authenticate",
      reason: "wrong_cookie",
      detail: /auth_failed/,
      row: "wrong_cookie"
    },
    {
      what: "another cluster over TLS",
      node: [{ cluster: "invoices" }],
      from: [{}],
      step: "secure",
      reason: "other_cluster",
      detail: /HANDSHAKE_FAILURE/,
      row: "nothing_in_common"
    },
    {
      what: "another cluster without TLS",
      node: [{ ...plain, cluster: "invoices" }],
      from: [plain],
      step: "hello",
      reason: "other_cluster",
      detail: /cluster_mismatch/,
      row: "other_cluster"
    },
    {
      what: "a plain node to a psk observer",
      node: [plain],
      from: [{}],
      step: "secure",
      reason: "mode_mismatch",
      detail: /this node uses psk and the peer uses plain/,
      row: "mode_mismatch"
    },
    {
      what: "a plain node to an mtls observer",
      node: [plain],
      from: [mtls, tls("node-b")],
      step: "secure",
      reason: "mode_mismatch",
      detail: /this node uses mtls and the peer uses plain/,
      row: "mode_mismatch"
    },
    {
      what: "a psk node to a plain observer",
      node: [{}],
      from: [plain],
      step: "secure",
      reason: "mode_mismatch",
      detail: /this node uses plain and the peer uses psk/,
      row: "mode_mismatch"
    },
    {
      what: "a psk node with another cookie to a plain observer",
      node: [{ cookie: other }],
      from: [plain],
      step: "secure",
      reason: "mode_mismatch",
      detail: /this node uses plain and the peer uses psk/,
      row: "mode_mismatch"
    },
    {
      what: "an mtls node to a plain observer",
      node: [mtls, tls("node-a")],
      from: [plain],
      step: "secure",
      reason: "mode_mismatch",
      detail: /this node uses plain and the peer uses mtls/,
      row: "mode_mismatch"
    },
    {
      what: "an mtls node to a psk observer",
      node: [mtls, tls("node-a")],
      from: [{}],
      step: "secure",
      reason: "mode_mismatch",
      detail: /a certificate/,
      row: "certificate_shown"
    },
    {
      what: "a psk node to an mtls observer",
      node: [{}],
      from: [mtls, tls("node-b")],
      step: "secure",
      reason: "mode_mismatch",
      detail: /certificate/,
      row: "certificate_missing"
    },
    {
      what: "an expired certificate of the node",
      node: [mtls, tls("expired")],
      from: [mtls, tls("node-b")],
      step: "secure",
      reason: "certificate_expired",
      detail: /CERT_HAS_EXPIRED/,
      row: "certificate_expired"
    },
    {
      what: "a certificate of the node from another authority",
      node: [mtls, tls("foreign", "other-ca")],
      from: [mtls, tls("node-b")],
      step: "secure",
      reason: "certificate_refused",
      detail: /SELF_SIGNED|UNABLE_TO/,
      row: "certificate_untrusted"
    },
    {
      what: "an expired certificate of the observer",
      node: [mtls, tls("node-a")],
      from: [mtls, tls("expired")],
      step: subject.asks ? "secure" : "hello",
      reason: "certificate_refused",
      detail: /certificate/,
      row: "own_certificate_refused"
    },
    {
      what: "a node with a cookie and a certificate to an observer without a cookie",
      node: [mtls, tls("node-a")],
      from: [bare, tls("node-b")],
      step: "hello",
      reason: "wrong_cookie",
      detail: /auth_failed/,
      row: "auth_failed"
    },
    {
      what: "a certificate for another name",
      node: [{ ...mtls, node: "n@10.99.0.1" }, tls("node-a")],
      from: [mtls, tls("node-b")],
      step: "admit",
      reason: "certificate_name",
      detail: /it is valid for/,
      row: "certificate_name",
      known: true
    }
  ]

  const failing = ({ steps }: Cluster.Diagnosis): Cluster.DiagnosisStep => {
    const [first, ...more] = steps.filter((step) => !step.ok)
    assert.isDefined(first, "a step fails")
    assert.lengthOf(more, 0)
    assert.strictEqual(steps.at(-1), first, "and it is the last")
    return first!
  }

  const here = (port: number): Peer.Peer => Peer.fromAddress(addressAt(subject, port))

  /** Starts a server that is not a node. Returns its port. */
  const stranger = (answer: (socket: net.Socket) => void) =>
    Effect.map(
      Effect.acquireRelease(
        Effect.callback<readonly [net.Server, Set<net.Socket>]>((resume) => {
          const sockets = new Set<net.Socket>()
          const server = net.createServer((socket) => {
            sockets.add(socket.on("error", () => {}))
            answer(socket)
          })
          server.listen(0, "127.0.0.1", () => resume(Effect.succeed([server, sockets])))
        }),
        ([server, sockets]) =>
          Effect.sync(() => {
            for (const socket of sockets) socket.destroy()
            server.close()
          })
      ),
      ([server]) => (server.address() as net.AddressInfo).port
    )

  describe("a diagnosis by an observer", () => {
    for (const { detail, from, known, node, reason, row, step, what } of cases) {
      it.live(`names ${what}`, () =>
        Effect.gen(function* () {
          const there = yield* join(subject, { node: "n@127.0.0.1", ...node[0] }, node[1])
          const diagnosis = yield* (yield* observer(subject, ...from)).diagnose(at(there.self))
          const failed = failing(diagnosis)
          assert.deepStrictEqual([failed.step, failed.reason], [step, reason])
          assert.match(failed.detail, detail)
          assert.strictEqual(failed.remedy, Reason.explain(row).remedy)
          assert.isFalse(diagnosis.ok)
          assert.strictEqual(diagnosis.node !== undefined, known === true)
          assert.lengthOf(yield* there.members, 1)
        })
      )
    }

    it.live("makes a node with another cookie log a single warning", () => {
      const logs: Array<string> = []
      const logger = Logger.make(({ message }) => void logs.push(String(message)))
      return Effect.gen(function* () {
        const there = yield* join(subject, { node: "n@127.0.0.1", cookie: other })
        const diagnosis = yield* (yield* observer(subject)).diagnose(at(there.self))
        assert.strictEqual(failing(diagnosis).reason, "wrong_cookie")
      }).pipe(
        // A closed listener has logged all its warnings.
        Effect.scoped,
        Effect.map(() => {
          const refusals = logs.filter((line) => line.includes("refused a connection"))
          assert.lengthOf(refusals, 1)
          assert.include(refusals[0], Reason.explain("wrong_cookie").detail)
        }),
        Effect.provide(Logger.layer([logger]))
      )
    })

    for (const [certificate, reason] of [
      ["foreign", "certificate_refused"],
      ["server-only", "certificate_refused"],
      ["expired", "certificate_expired"],
      ["future", "certificate_not_yet_valid"]
    ] as const) {
      it.live(`makes a node log ${reason} when it rejects the observer's ${certificate} certificate`, () => {
        const logs: Array<string> = []
        const logger = Logger.make(({ message }) => void logs.push(String(message)))
        return Effect.gen(function* () {
          const there = yield* join(subject, { ...mtls, node: "n@127.0.0.1" }, tls("node-a"))
          yield* (yield* observer(subject, mtls, tls(certificate))).diagnose(at(there.self))
        }).pipe(
          Effect.scoped,
          Effect.map(() => {
            const refusal = logs.find((line) => line.includes("refused a connection"))
            assert.include(refusal, `[${reason}]`)
          }),
          Effect.provide(Logger.layer([logger]))
        )
      })
    }

    it.live("names a closed port, a silent server, and another service", () =>
      Effect.gen(function* () {
        const closed = yield* refusingPort
        const mute = yield* stranger(() => {})
        const web = yield* stranger((socket) => void socket.end("HTTP/1.1 400 Bad Request\r\n\r\n"))
        const [psk, open] = [yield* observer(subject), yield* observer(subject, plain)]
        for (const watcher of [psk, open]) {
          const refused = failing(yield* watcher.diagnose(here(closed)))
          assert.deepStrictEqual([refused.step, refused.reason], ["connect", "refused"])
          const another = failing(yield* watcher.diagnose(here(web)))
          const [reason, detail] = !subject.asks
            ? ["no_gc_node", /its reply starts with "HTTP"/]
            : watcher === open
              ? ["upgrade_refused", /HTTP 400/]
              : ["no_gc_node", /WRONG_VERSION_NUMBER/]
          assert.strictEqual(another.reason, reason)
          assert.match(another.detail, detail as RegExp)
        }
        const impatient = yield* observer(subject, {}, { connectTimeout: "1 second" })
        const silent = failing(yield* impatient.diagnose(here(mute)))
        assert.deepStrictEqual([silent.step, silent.reason], ["secure", "hangs"])
        assert.strictEqual(silent.remedy, Reason.explain("hangs").remedy)
      })
    )

    it.live("names a port behind a firewall that drops packets", () =>
      Effect.gen(function* () {
        const dropped = Peer.fromAddress(yield* blackhole(subject))
        for (const options of [{}, plain]) {
          const watcher = yield* observer(subject, options, { connectTimeout: "300 millis" })
          const failed = failing(yield* watcher.diagnose(dropped))
          assert.deepStrictEqual([failed.step, failed.reason], ["connect", "no_answer"])
          assert.match(failed.detail, /within 300 ms/)
          assert.strictEqual(failed.remedy, Reason.explain("no_answer").remedy)
        }
      })
    )

    it.live("identifies the node, and changes nothing there, even with the name of a member", () =>
      withOwnMetrics(
        Effect.gen(function* () {
          const a = yield* join(subject, { node: "a@127.0.0.1", appVersion: "2.1" })
          const b = yield* join(subject, { node: "b@127.0.0.1" })
          yield* a.connect(at(b.self))
          const watching = yield* watch(yield* observer(subject), at(a.self))
          yield* until(() => watching.events.length === 3)
          for (const name of ["a@127.0.0.1", "b@127.0.0.1", "c@127.0.0.1"]) {
            const diagnosis = yield* (yield* observer(subject, { name })).diagnose(at(a.self))
            assert.isTrue(diagnosis.ok, JSON.stringify(diagnosis))
            assert.deepStrictEqual(
              diagnosis.steps.map(({ step }) => step),
              ["resolve", "connect", "secure", "hello", "authenticate", "admit"]
            )
            const { addresses, generation, instance, name: itself } = a.self
            assert.deepStrictEqual(diagnosis.node, { name: itself, instance, generation, addresses, appVersion: "2.1" })
          }
          yield* b.updateMetadata({ still: "here" })
          yield* until(() => watching.events.length === 4)
          assert.deepStrictEqual(watching.events.slice(3), ["Updated b@127.0.0.1"])
          assert.lengthOf(yield* a.members, 2)
        })
      )
    )

    it.live("names the node that answers in place of the expected one", () =>
      Effect.gen(function* () {
        const a = yield* join(subject, { node: "a@127.0.0.1" })
        const diagnosis = yield* (yield* observer(subject)).diagnose({ ...at(a.self), name: "b@127.0.0.1" as never })
        assert.strictEqual(failing(diagnosis).detail, Reason.explain("another_node", "a@127.0.0.1").detail)
        assert.strictEqual(failing(diagnosis).reason, "another_node")
        assert.strictEqual(diagnosis.node?.name, "a@127.0.0.1")
      })
    )
  })
}
