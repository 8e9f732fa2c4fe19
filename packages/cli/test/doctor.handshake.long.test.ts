import * as Address from "@gc/core/Address"
import * as Peer from "@gc/core/Peer"
import * as Static from "@gc/discovery-static"
import * as Effect from "effect/Effect"
import * as Stream from "effect/Stream"
import { assert, describe, it } from "vitest"
import { checkLoopback } from "../src/internal/doctor/peers.ts"
import {
  at,
  type Examined,
  examined,
  freePort,
  isWell,
  reports,
  node,
  onlyIn,
  otherCookie,
  run,
  seenBy
} from "./doctor/setUp.ts"

const listing = (...nodes: ReadonlyArray<string>) => ({ discovery: { static: { nodes } } })

describe("doctor, checking the handshake with a peer,", () => {
  it("finds no problem if there is none, and changes nothing at the peer", () =>
    run(
      Effect.gen(function* () {
        const b = yield* node("b@127.0.0.1")
        const seen = yield* seenBy(b)
        const examination = yield* examined(listing(at(b)))
        isWell(examination, "configuration", "cookie", "listen", "advertise", "discovery", "peer", "names")
        assert.deepStrictEqual(yield* seen, { members: ["b@127.0.0.1 alive"], events: ["Up b@127.0.0.1"] })
      })
    ))

  it.each(["psk", "plain"] as const)("reports a wrong cookie (%s)", (security) =>
    run(
      Effect.gen(function* () {
        const b = yield* node("b@127.0.0.1", { security, cookie: otherCookie })
        const broken = yield* examined({ security, ...listing(at(b)) })
        reports(broken, "peer", "wrong_cookie")
        onlyIn(broken, "peer")
        isWell(yield* examined({ security, cookie: otherCookie, ...listing(at(b)) }), "peer")
      })
    )
  )

  it.each(["psk", "plain"] as const)("reports another cluster (%s)", (security) =>
    run(
      Effect.gen(function* () {
        const b = yield* node("b@127.0.0.1", { security, cluster: "invoices" })
        const broken = yield* examined({ security, ...listing(at(b)) })
        reports(broken, "peer", "other_cluster", security === "psk" ? "nothing_in_common" : "other_cluster")
        onlyIn(broken, "peer")
        isWell(yield* examined({ security, cluster: "invoices", ...listing(at(b)) }), "peer")
      })
    )
  )

  it.each([
    ["psk", "plain"],
    ["plain", "psk"]
  ] as const)("reports security %s if the peer has %s", (own, theirs) =>
    run(
      Effect.gen(function* () {
        const b = yield* node("b@127.0.0.1", { security: theirs })
        const broken = yield* examined({ security: own, ...listing(at(b)) })
        const { detail } = reports(broken, "peer", "mode_mismatch")
        assert.include(detail, `this node uses ${own} and the peer uses ${theirs}`)
        onlyIn(broken, "peer")
        isWell(yield* examined({ security: theirs, ...listing(at(b)) }), "peer")
      })
    )
  )

  it("reports two peers with the same name", () =>
    run(
      Effect.gen(function* () {
        const one = yield* node("b@127.0.0.1")
        const other = yield* node("b@127.0.0.1")
        const broken = yield* examined(listing(at(one), at(other)))
        const { detail } = reports(broken, "names", "name_conflict")
        assert.include(detail, at(one).slice("tcp://".length))
        onlyIn(broken, "names")
        const third = yield* node("c@127.0.0.1")
        isWell(yield* examined(listing(at(one), at(third))), "names")
      })
    ))

  it("warns once of a peer that only other nodes list and miss, but not of this node before it starts", () =>
    run(
      Effect.gen(function* () {
        const port = yield* freePort
        const stranger = yield* node("x@127.0.0.1", { cookie: otherCookie })
        const discovery = yield* Static.make([at(stranger), `127.0.0.1:${port}`])
        const nodes = yield* Effect.forEach(["b", "c"], (name) => node(`${name}@127.0.0.1`, {}, {}, discovery))
        for (const { peerChanges } of nodes)
          yield* Stream.runHead(Stream.filter(peerChanges, (all) => all.filter(({ failure }) => failure).length === 2))
        const transport = { tcp: { host: "127.0.0.1", port } }
        const examination = yield* examined({ transport, ...listing(...nodes.map(at)) })
        assert.deepStrictEqual(warnings(examination), ["running wrong_cookie"])
      })
    ))

  it("reports a peer with the name of this node", () =>
    run(
      Effect.gen(function* () {
        const other = yield* node("a@127.0.0.1")
        const transport = { tcp: { host: "127.0.0.1", port: yield* freePort } }
        const broken = yield* examined({ transport, ...listing(at(other)) })
        const { detail } = reports(broken, "names", "name_conflict")
        assert.match(detail, /already running/)
        isWell(yield* examined({ transport, node: "d@127.0.0.1", ...listing(at(other)) }), "names")
      })
    ))

  it("only warns about a running node that may be this node itself, and about a missing discovery", () =>
    run(
      Effect.gen(function* () {
        const a = yield* node("a@127.0.0.1")
        const [warned] = warnings(yield* examined(listing(at(a))))
        assert.strictEqual(warned, "names name_in_use")
        assert.deepStrictEqual(warnings(yield* examined({})), ["discovery no_discovery"])
        const far = [{ peer: Peer.fromAddress(Address.parseUnsafe("tcp://10.0.0.7:4370")), sources: ["static"] }]
        const near = [{ peer: Peer.fromAddress(a.self.addresses[0]!), sources: ["static"] }]
        assert.strictEqual(checkLoopback(a.self.addresses, far)[0]?.reason, "loopback_advertised")
        assert.deepStrictEqual(checkLoopback(a.self.addresses, near), [])
      })
    ))
})

const warnings = ({ findings }: Examined): ReadonlyArray<string> =>
  findings.filter(({ status }) => status === "warning").map(({ reason, step }) => `${step} ${reason}`)
