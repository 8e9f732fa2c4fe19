import * as Address from "@gc/core/Address"
import type { Diagnosis } from "@gc/core/Cluster"
import type { Observer } from "@gc/core/Observer"
import * as NodeName from "@gc/core/NodeName"
import * as Peer from "@gc/core/Peer"
import * as Effect from "effect/Effect"
import { assert, describe, it } from "vitest"
import type { Finding } from "../src/internal/doctor/finding.ts"
import { examinePeers, listedBy } from "../src/internal/doctor/peers.ts"
import { run } from "./doctor/setUp.ts"

const peer = (port: number, protocol = "tcp"): Peer.Peer => Peer.fromAddress(Address.make(protocol, "127.0.0.1", port))

const seen = (source: string, ...peers: ReadonlyArray<Peer.Peer>) => ({ key: source, source, peers, listens: false })

describe("the peers that doctor checks", () => {
  it("are limited to 32, of which 8 are checked at a time", () =>
    run(
      Effect.gen(function* () {
        const walks = { now: 0, most: 0, all: 0 }
        const diagnose = (to: Peer.Peer) =>
          Effect.gen(function* () {
            walks.all++
            walks.most = Math.max(walks.most, ++walks.now)
            yield* Effect.sleep("20 millis")
            walks.now--
            const diagnosis: Diagnosis = { peer: Peer.format(to), address: Peer.format(to), ok: true, steps: [] }
            return diagnosis
          })
        const findings: Array<Finding> = []
        const peers = Array.from({ length: 41 }, (_, index) => peer(index + 1))
        yield* examinePeers({
          peers: listedBy([seen("static", ...peers)]),
          own: [Address.make("tcp", "127.0.0.1", 1)],
          node: undefined,
          observer: { diagnose } as unknown as Observer,
          answered: true,
          report: (finding) => Effect.sync(() => void findings.push(finding))
        })
        assert.deepStrictEqual(walks, { now: 0, most: 8, all: 32 })
        assert.include(findings[0]?.detail, "this peer is the node itself")
        assert.deepInclude(findings.at(-1), {
          status: "skipped",
          detail: "skipped another 8 peers, because doctor checks at most 32"
        })
      })
    ))

  it("get a fix that names both ports if they refuse port 4370 while this node listens on another", () =>
    run(
      Effect.gen(function* () {
        const steps: Diagnosis["steps"] = [
          { step: "connect", ok: false, reason: "refused", detail: "", remedy: "wait" }
        ]
        const findings: Array<Finding> = []
        yield* examinePeers({
          peers: listedBy([seen("dns", peer(4370))]),
          own: [Address.make("tcp", "127.0.0.1", 7000)],
          node: undefined,
          observer: { diagnose: () => Effect.succeed({ ok: false, steps }) } as unknown as Observer,
          answered: true,
          report: (finding) => Effect.sync(() => void findings.push(finding))
        })
        assert.match(findings[0]?.remedy ?? "", /port 7000 but dials port 4370.*DNS discovery's port option.*wait$/)
      })
    ))

  it("cause only a warning if they have the maximum number of observers", () =>
    run(
      Effect.gen(function* () {
        const findings: Array<Finding> = []
        const steps = [{ step: "admit", ok: false, reason: "too_many_peers", detail: "too_many_peers" }] as const
        const diagnosis: Diagnosis = { peer: "", address: undefined, ok: false, steps }
        yield* examinePeers({
          peers: listedBy([seen("static", peer(1))]),
          own: [],
          node: undefined,
          observer: { diagnose: () => Effect.succeed(diagnosis) } as unknown as Observer,
          answered: true,
          report: (finding) => Effect.sync(() => void findings.push(finding))
        })
        assert.deepStrictEqual(
          findings.map(({ reason, status }) => [status, reason]),
          [["warning", "too_many_peers"]]
        )
      })
    ))

  it.each([true, false])(
    "are reported as nobody_found if there are none, but only if a source has answered (%s)",
    (answered) =>
      run(
        Effect.gen(function* () {
          const findings: Array<Finding> = []
          yield* examinePeers({
            peers: [],
            own: [],
            node: undefined,
            observer: { diagnose: () => Effect.never } as unknown as Observer,
            answered,
            report: (finding) => Effect.sync(() => void findings.push(finding))
          })
          assert.deepStrictEqual(
            findings.map(({ reason }) => reason),
            answered ? ["nobody_found"] : []
          )
        })
      )
  )

  it("are one peer if two sources list the same host and port, even with different protocols", () => {
    const name = "b@127.0.0.1" as NonNullable<Peer.Peer["name"]>
    const [only, ...others] = listedBy([
      seen("static", peer(1)),
      seen("epmd", { ...peer(1, "tls"), name }),
      seen("dns")
    ])
    assert.lengthOf(others, 0)
    assert.deepStrictEqual(only?.sources, ["static", "epmd"])
    assert.strictEqual(only?.peer.name, name)
  })

  it("are reported if they have the address of this node and another name", () =>
    run(
      Effect.gen(function* () {
        const findings: Array<Finding> = []
        const here = peer(1)
        const other = { ...here, name: NodeName.make("b@emma") }
        yield* examinePeers({
          peers: listedBy([seen("gossip", other)]),
          own: [Address.make("tcp", "127.0.0.1", 1)],
          node: "a@rosa",
          observer: {} as unknown as Observer,
          answered: true,
          report: (finding) => Effect.sync(() => void findings.push(finding))
        })
        assert.deepInclude(findings[0], { status: "failed", reason: "same_address" })
        assert.include(JSON.stringify(findings[0]), "ignore this just after a restart")
      })
    ))
})
