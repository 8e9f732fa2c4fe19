/** Starts socket.io servers with the adapter of a subject. */
import { freePort } from "@gc/harness/ports"
import { type RedisOptions, startRedis } from "@gc/harness/redis"
import type { Worker } from "@gc/harness/Worker"
import { execFileSync, spawnSync } from "node:child_process"
import { mkdtempSync, readFileSync, rmSync } from "node:fs"
import { tmpdir } from "node:os"
import { join } from "node:path"
import type { Built } from "../builds.ts"
import type { Answers, Order } from "../cluster/roles/socketIo.ts"
import { ask } from "../cluster/workers.ts"

export type Process = Worker<Order, Answers>

export interface Subject extends Built {
  /** The programs that have to be installed. */
  readonly needs: ReadonlyArray<string>
  /** Starts a server for each entry of `hosts`, in that process, and passes their ports to `use`. */
  readonly serve: (hosts: ReadonlyArray<Process>, use: (ports: ReadonlyArray<number>) => Promise<void>) => Promise<void>
}

const overGc: Subject["serve"] = async (hosts, use) => {
  const ports: Array<number> = []
  let seeds: ReadonlyArray<string> = []
  for (const [index, host] of hosts.entries()) {
    const { addresses, port } = await ask(host, { order: "addOverGc", name: `n${index}`, seeds })
    if (index === 0) seeds = addresses
    ports.push(port)
  }
  await use(ports)
}

/** `listening` returns the settings with which Redis listens on a port, if they differ from the default. */
const overRedis =
  (listening?: (port: number) => RedisOptions["settings"], certificate?: string): Subject["serve"] =>
  async (hosts, use) => {
    const port = await freePort()
    const { child } = await startRedis({ port, settings: listening?.(port) ?? {} })
    try {
      await use(await Promise.all(hosts.map((host) => ask(host, { order: "addOverRedis", certificate, port }))))
    } finally {
      await child.kill()
    }
  }

const overRedisWithTls: Subject["serve"] = async (hosts, use) => {
  const cwd = mkdtempSync(join(tmpdir(), "gc-bench-"))
  try {
    const request =
      "req -x509 -newkey rsa:2048 -nodes -keyout key -out cert -subj /CN=bench -addext subjectAltName=IP:127.0.0.1"
    execFileSync("openssl", request.split(" "), { cwd, stdio: "pipe" })
    const listening = (port: number) => ({
      port: "0",
      "tls-port": `${port}`,
      "tls-cert-file": join(cwd, "cert"),
      "tls-key-file": join(cwd, "key"),
      "tls-auth-clients": "no"
    })
    await overRedis(listening, readFileSync(join(cwd, "cert"), "utf8"))(hosts, use)
  } finally {
    rmSync(cwd, { recursive: true })
  }
}

export const subjects: ReadonlyArray<Subject> = [
  { name: "gc-adapter", needs: [], serve: overGc },
  { name: "redis-adapter", needs: ["redis-server"], serve: overRedis() },
  { name: "redis-tls-adapter", needs: ["redis-server", "openssl"], serve: overRedisWithTls }
]

/** A program that a subject needs, but that isn't installed. */
export const missingFor = ({ needs }: Subject): string | undefined =>
  needs.find((program) => spawnSync(program, ["--version"]).error !== undefined)
