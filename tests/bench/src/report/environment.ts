/** The environment of a run. */
import { availableParallelism, cpus, loadavg, release, totalmem } from "node:os"
import { versionOf } from "../prepare.ts"

export interface Environment {
  readonly at: string
  readonly gc: string
  readonly node: string
  readonly system: string
  readonly cpus: number
  readonly cpu: string
  readonly memoryGiB: number
  /** The load average at the start. */
  readonly load: number
  readonly versions: Readonly<Record<string, string>>
}

const measured = [
  "effect",
  "ws",
  "moleculer",
  "libp2p",
  "@chainsafe/libp2p-noise",
  "@chainsafe/libp2p-yamux",
  "@nats-io/transport-node"
]

export const environment = (): Environment => ({
  at: new Date().toISOString(),
  gc: versionOf("@gc/core"),
  node: process.version,
  system: `${process.platform} ${release()}`,
  cpus: availableParallelism(),
  cpu: cpus()[0]?.model.trim() ?? "unknown",
  memoryGiB: Math.round(totalmem() / 2 ** 30),
  load: Math.round((loadavg()[0] ?? 0) * 100) / 100,
  versions: Object.fromEntries(measured.map((name) => [name, versionOf(name)]))
})

export const environmentText = ({ cpu, cpus, gc, load, memoryGiB, node, system, versions }: Environment): string =>
  [
    `Measured with gc ${gc} and Node ${node} on ${system}, ${cpus} CPUs (${cpu}), ${memoryGiB} GiB`,
    `load ${load} at the start${load > cpus ? ": the machine was busy, and the measurements are unreliable" : ""}`,
    Object.entries(versions)
      .map(([name, version]) => `${name} ${version}`)
      .join(", ")
  ].join("; ")
