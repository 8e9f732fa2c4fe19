import { assert, describe, it } from "@effect/vitest"
import * as Cluster from "@gc/core/Cluster"
import * as Leader from "@gc/core/Leader"
import * as Observer from "@gc/core/Observer"
import * as Peer from "@gc/core/Peer"
import { TestNodes } from "@gc/testkit"
import * as Effect from "effect/Effect"
import { checkWork } from "../src/internal/doctor/work.ts"

describe("the doctor's check of work", () => {
  it.effect("names a member that it cannot ask, instead of saying that all is well", () =>
    Effect.gen(function* () {
      const { network, nodes, run } = yield* TestNodes.make(["a", "b", "laptop"])
      const { cluster } = nodes.a
      yield* Effect.provideService(Leader.make("outbox", { settle: 0 }), Cluster.Cluster, cluster)
      const { observer } = yield* Observer.fromCluster(nodes.laptop.cluster)
      const findings = run(checkWork(observer, Peer.fromAddress(cluster.self.addresses[0]!)))
      assert.deepInclude((yield* findings)[0], { status: "ok" })

      yield* network.blackhole(["laptop", "b"])
      const detail = `cannot ask ${nodes.b.cluster.self.name} about their work, so it is unknown`
      const [finding, ...others] = yield* findings
      assert.deepInclude(finding, { status: "warning", reason: "work_unknown", detail })
      assert.isEmpty(others)
    })
  )
})
