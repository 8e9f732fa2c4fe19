/** Effect's own layers on gc's links and membership, with the same settings as `EffectCluster.layer`, but no corrections. */
import { Cluster } from "@gc/core/Cluster"
import * as NodeName from "@gc/core/NodeName"
import * as ClusterRpc from "@gc/rpc"
import { makeProtocols } from "@gc/rpc/unstable/Protocols"
import * as RunnerHealth from "effect/cluster/RunnerHealth"
import { RpcClientProtocol } from "effect/cluster/Runners"
import * as RunnerServer from "effect/cluster/RunnerServer"
import { RunnerStorage } from "effect/cluster/RunnerStorage"
import * as ShardingConfig from "effect/cluster/ShardingConfig"
import * as SqlMessageStorage from "effect/cluster/SqlMessageStorage"
import * as SqlRunnerStorage from "effect/cluster/SqlRunnerStorage"
import * as Digest from "effect/crypto/Digest"
import * as Effect from "effect/Effect"
import * as Layer from "effect/Layer"
import * as Option from "effect/Option"
import type * as EffectCluster from "../../src/index.ts"
import { runnerAddressOf } from "../../src/internal/runners/runnerAddress.ts"
import { makeRunnerStorage } from "../../src/internal/runners/runnerStorage.ts"
import type { Layers } from "./play.ts"

const protocol = Effect.map(makeProtocols("runners"), ({ codecFor, to }) =>
  RpcClientProtocol.of({ codecFor, make: ({ host }) => to(NodeName.make(host)) })
)

const below = ({ shardingConfig }: EffectCluster.Options = {}) => {
  const config = Effect.map(Cluster, ({ self }) => ({
    ...ShardingConfig.defaults,
    refreshAssignmentsInterval: 100,
    entityTerminationTimeout: 2_000,
    ...shardingConfig,
    runnerAddress: Option.some(runnerAddressOf(self))
  }))
  return Layer.mergeAll(
    Layer.effect(RpcClientProtocol, protocol),
    ClusterRpc.layerServerProtocol("runners"),
    RunnerHealth.layerNoop,
    Layer.provide(SqlMessageStorage.layer, Digest.layerWebCrypto),
    Layer.provide(Layer.effect(RunnerStorage, makeRunnerStorage(false)), Layer.orDie(SqlRunnerStorage.layer))
  ).pipe(Layer.provideMerge(Layer.effect(ShardingConfig.ShardingConfig, config)))
}

export const effectLayers: Layers = {
  layer: (options) => Layer.provideMerge(RunnerServer.layerWithClients, below(options)),
  layerClientOnly: (options) => Layer.provideMerge(RunnerServer.layerClientOnly, below(options))
}
