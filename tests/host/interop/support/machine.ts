/**
 * The machine on which a trouble happens. Only use it in a process with its own network, mounts and process IDs: it takes fixed ports and
 * replaces system files, and leaves it to the kernel to clean up.
 */
import { Child, node, patience } from "@gc/harness/Child"
import { execFileSync, type IOType } from "node:child_process"
import { createSocket } from "node:dgram"
import { once } from "node:events"
import { mkdirSync, openSync, readdirSync, writeFileSync } from "node:fs"
import { get } from "node:http"
import { connect, createServer } from "node:net"
import { json } from "node:stream/consumers"
import { setTimeout as sleep } from "node:timers/promises"
import type { Report } from "./probes.ts"

export type Api = "node" | "effect"

const env = { GC_COOKIE: `hex:${"5a".repeat(32)}`, NO_COLOR: "1" }
const defaults = { cluster: "shop", transport: { tcp: { host: "127.0.0.1" } }, discovery: { static: { nodes: [] } } }
const reportPort = 8080

export const shell = (command: string): string =>
  execFileSync("sh", ["-ec", command], { encoding: "utf8", stdio: "pipe" })

export class Machine {
  /** The name server's addresses. It never answers for other names below `internal`, which is also the search domain. */
  readonly zone = new Map([["db.internal", "127.0.0.1"]])
  /** What a trouble has measured besides the probes, and what it found wrong. */
  readonly notes: Array<string> = []
  readonly wrong: Array<string> = []
  readonly api: Api
  app!: Child
  joinedAt = 0
  descriptors = 0

  constructor(api: Api) {
    this.api = api
    writeFileSync("resolv.conf", "nameserver 127.0.0.1\nsearch internal\n")
    writeFileSync("nsswitch.conf", "passwd: files\ngroup: files\nhosts: files dns\n")
    shell("ip link set lo up; for file in resolv.conf nsswitch.conf; do mount --bind $file /etc/$file; done")
    const socket = createSocket("udp4").bind(53, "127.0.0.1")
    socket.on("message", (query, from) => {
      const end = query.indexOf(0, 12)
      const name = query
        .toString("latin1", 13, end)
        .replace(/\p{Cc}/gu, ".")
        .toLowerCase()
      const address = this.zone.get(name)?.split(".").map(Number)
      if (address === undefined && /^[^.]+\.internal$/.test(name)) return
      const record =
        address && query.readUInt16BE(end + 1) === 1 ? [0xc0, 12, 0, 1, 0, 1, 0, 0, 0, 0, 0, 4, ...address] : []
      const header = [0x81, address ? 0x80 : 0x83, 0, 1, 0, Math.sign(record.length), 0, 0, 0, 0]
      socket.send(
        Uint8Array.of(...query.subarray(0, 2), ...header, ...query.subarray(12, end + 5), ...record),
        from.port,
        from.address
      )
    })
  }

  /** Starts the app, and waits until it has joined. */
  async start(configuration: object = {}, { output = "pipe", pool }: { output?: IOType | number; pool?: object } = {}) {
    writeFileSync("gc.json", JSON.stringify({ ...defaults, ...configuration }), { mode: 0o600 })
    const command = node(`${this.api}App.ts`, "gc.json", `${reportPort}`, ...(pool ? [JSON.stringify(pool)] : []))
    this.app = new Child(command, { env, name: "the app" }, ["ignore", output, output])
    await this.until("it had joined", () => true)
    this.joinedAt = performance.now()
    setInterval(() => {
      try {
        this.descriptors = Math.max(this.descriptors, readdirSync(`/proc/${this.app.pid}/fd`).length)
      } catch {
        // The app has exited.
      }
    }, 200)
  }

  /** Returns the app's report, or `undefined` if it doesn't answer. */
  report(): Promise<Report | undefined> {
    return new Promise<Report>((resolve, reject) => {
      const options = { host: "127.0.0.1", port: reportPort, agent: false, signal: AbortSignal.timeout(20_000) }
      get(options, (response) => resolve(json(response) as Promise<Report>)).on("error", reject)
    }).catch(() => undefined)
  }

  /** Waits for a report that meets a condition. */
  async until(what: string, holds: (report: Report) => boolean) {
    for (const since = performance.now(); performance.now() - since < 2 * patience; await sleep(100)) {
      const report = await this.report()
      if (report !== undefined && holds(report)) return
      if (this.app.outcome !== undefined) throw this.app.problem(`exited before ${what}`)
    }
    throw this.app.problem(`timed out before ${what}`)
  }

  /** Waits until the app has a member, and notes how long that took. */
  async timeMember(what: string, maxSeconds: number) {
    const since = performance.now()
    await this.until(`it had ${what}`, ({ members }) => members > 0)
    const seconds = (performance.now() - since) / 1_000
    ;(seconds > maxSeconds ? this.wrong : this.notes).push(`${what} in ${seconds.toFixed(1)} s`)
  }

  /** Starts other nodes in one process. By default, they connect to the app. */
  async peers(configuration: object = {}, { count = 1, role = "", cookie = env.GC_COOKIE } = {}) {
    const own = {
      transport: { tcp: { host: "127.0.0.1", port: 0 } },
      discovery: { static: { nodes: ["127.0.0.1:4370"] } }
    }
    const command = node("peers.ts", JSON.stringify({ ...defaults, ...own, ...configuration }), `${count}`, role)
    const child = new Child(command, { env: { GC_COOKIE: cookie } })
    await child.until("it had started", () => child.lines.length > 0, 3 * patience)
    return child
  }

  /** Starts PostgreSQL, and returns its URL. */
  async postgres() {
    mkdirSync("pg")
    shell("chown 65534 pg")
    const user = { uid: 65_534, gid: 65_534 }
    await new Child(["initdb", "-D", "pg", "-U", "owner", "-A", "trust", "--no-sync"], user).endWithin(2 * patience)
    const server = new Child(["postgres", "-D", "pg", "-k", "", "-h", "127.0.0.1", "-F"], user)
    await server.until("it accepts connections", () => server.stderr.includes("ready to accept"))
    return "postgres://owner@127.0.0.1/postgres"
  }
}

/** The ways in which a port can fail, on every loopback address. */
export const failures = {
  refuse: async (_port: number) => {},
  "stay silent": (port: number) =>
    once(createServer((socket) => socket.on("error", () => {}).resume()).listen(port), "listening"),
  "drop packets": async (port: number) => shell(`iptables -w -A INPUT -p tcp --dport ${port} -j DROP`)
}

/** Opens 50 connections a second to a port, sends a text, and never closes them. */
export const strangers = (port: number, text = "") =>
  setInterval(
    () =>
      connect(port, "127.0.0.1")
        .on("error", () => {})
        .resume()
        .write(text),
    20
  )

/** Mounts FUSE without a server, which behaves like a hard NFS mount whose server is gone. Closing the result ends the waits. */
export const hang = (folder: string): number => {
  const device = openSync("/dev/fuse", "r+")
  const options = "fd=3,rootmode=40000,user_id=0,group_id=0"
  execFileSync("mount", ["-i", "-t", "fuse", "-o", options, "hung", folder], {
    stdio: ["ignore", "pipe", "pipe", device]
  })
  return device
}
