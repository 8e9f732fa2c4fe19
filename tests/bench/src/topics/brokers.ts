/** The servers of Redis and NATS. They listen on loopback, and otherwise use their default settings. */
import { Child } from "@gc/harness/Child"
import { startRedis } from "@gc/harness/redis"
import { sum } from "@gc/harness/statistics"
import { spawnSync } from "node:child_process"
import { existsSync, readdirSync, readFileSync } from "node:fs"
import { delimiter } from "node:path"

export interface Broker {
  readonly program: string
  /** Starts the server, and waits until it accepts connections. */
  readonly start: (port: number) => Promise<Child>
}

/** Debian installs nats-server in a folder that is not on the PATH of normal users. */
const env = { PATH: [process.env["PATH"], "/usr/sbin"].join(delimiter) }

export const redis: Broker = { program: "redis-server", start: async (port) => (await startRedis({ port })).child }

export const nats: Broker = {
  program: "nats-server",
  start: async (port) => {
    const server = new Child([nats.program, "--port", `${port}`, "--addr", "127.0.0.1"], { env })
    await server.until("it was ready", () => server.stderr.includes("Server is ready"))
    return server
  }
}

/** The name and version of the server, or `undefined` if it is not installed. */
export const versionOf = ({ program }: Broker): string | undefined => {
  const { error, stdout } = spawnSync(program, ["--version"], { env, encoding: "utf8" })
  return error === undefined ? `${program} ${/\d+(?:\.\d+)+/.exec(stdout)?.[0] ?? "of an unknown version"}` : undefined
}

/** The reason why this machine cannot measure a broker, if there is one. */
export const obstacleTo = (broker: Broker): string | undefined => {
  if (versionOf(broker) === undefined) return `${broker.program} is not installed`
  return existsSync("/proc/self/schedstat") ? undefined : `only Linux reports the CPU time of ${broker.program}`
}

/** The CPU time of all threads of a server, in microseconds. `/proc/PID/stat` would only count steps of 10 ms. */
export const cpuOf = ({ pid }: Pick<Child, "pid">): number =>
  sum(
    readdirSync(`/proc/${pid}/task`).map(
      (thread) => Number.parseInt(readFileSync(`/proc/${pid}/task/${thread}/schedstat`, "utf8"), 10) / 1_000
    )
  )
