import * as MachineId from "effect/cluster/MachineId"
import type { Runner } from "effect/cluster/Runner"
import type { RunnerAddress } from "effect/cluster/RunnerAddress"
import * as RunnerStorage from "effect/cluster/RunnerStorage"
import type { ShardId } from "effect/cluster/ShardId"
import * as Effect from "effect/Effect"

const formatAddress = ({ host, port }: RunnerAddress) => `${host}:${port}`

const formatShard = ({ group, id }: ShardId) => `${group}:${id}`

/** A storage in memory for several nodes. It records each call. */
export const memoryStorage = () => {
  const runners = new Map<string, Runner>()
  const locks = new Map<string, string>()
  const calls: Array<string> = []
  const record = <A>(call: string, run: () => A): Effect.Effect<A> =>
    Effect.sync(() => {
      calls.push(call)
      return run()
    })
  let machines = 0
  const service = RunnerStorage.RunnerStorage.of({
    getRunners: record("getRunners", () => [...runners.values()].map((runner) => [runner, true])),
    register: (runner) =>
      record(`register ${runner.address.host}`, () => {
        runners.set(formatAddress(runner.address), runner)
        return MachineId.make(++machines)
      }),
    unregister: (address) => record(`unregister ${address.host}`, () => void runners.delete(formatAddress(address))),
    setRunnerHealth: (address) => record(`setRunnerHealth ${address.host}`, () => {}),
    acquire: (address, shards) =>
      record(`acquire ${address.host}`, () =>
        [...shards].filter((shard) => {
          if (!locks.has(formatShard(shard))) locks.set(formatShard(shard), formatAddress(address))
          return locks.get(formatShard(shard)) === formatAddress(address)
        })
      ),
    refresh: (address, shards) =>
      record(`refresh ${address.host}`, () =>
        [...shards].filter((shard) => locks.get(formatShard(shard)) === formatAddress(address))
      ),
    release: (address, shard) => record(`release ${address.host}`, () => void locks.delete(formatShard(shard))),
    releaseAll: (address) =>
      record(`releaseAll ${address.host}`, () => {
        for (const [shard, owner] of locks) if (owner === formatAddress(address)) locks.delete(shard)
      })
  })
  return { service, runners, locks, calls }
}
