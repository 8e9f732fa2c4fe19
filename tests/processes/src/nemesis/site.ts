/** The place of a run: its network, disk, database, DNS server and processes. */
import { Child } from "@gc/harness/Child"
import { now } from "@gc/harness/clock"
import { dnsmasq } from "@gc/harness/dnsmasq"
import { asReleased, unpackReleased } from "@gc/harness/lastRelease"
import { makeNetwork } from "@gc/harness/network"
import { handOver, isInstalled, postgres } from "@gc/harness/postgres"
import { inRuntime, installRuntimes, offline } from "@gc/harness/runtimes"
import { HarnessError, type Slot } from "@gc/harness/slots"
import { folder } from "@gc/harness/start"
import * as Effect from "effect/Effect"
import { randomBytes } from "node:crypto"
import { mkdirSync } from "node:fs"
import { join } from "node:path"
import { startClient } from "./client.ts"
import { makeDisk } from "./disk.ts"
import { type Kind, runInterval, type Write } from "./history.ts"
import type { Order, Role } from "./node/role.ts"
import { bunSlots, elders, fullNodes, seedSlots } from "./plan.ts"

const domain = "nodes.test"

const programs: Readonly<Record<Kind, string>> = {
  full: "node/node.ts",
  plain: "node/plain.ts",
  released: "node/visitor.ts"
}

/** The time that a process has to end after SIGTERM, in milliseconds. Without its database it takes 30 seconds. */
const endTimeout = 180_000

/** Starts dnsmasq, and returns a function that replaces its records. */
const serveNames = Effect.fnUntraced(function* ({ host, prefix }: Slot, hosts: ReadonlyArray<string>) {
  const answer = yield* dnsmasq({ host, prefix, domain: "test", names: { [domain]: hosts } })
  return (listed: ReadonlyArray<string>) => answer({ [domain]: listed })
})

/** Starts PostgreSQL with its tables in a folder. */
const serveTables = Effect.fnUntraced(function* (tables: string) {
  if (!isInstalled()) {
    return yield* new HarnessError({ what: "PostgreSQL is not installed: install Debian's package postgresql" })
  }
  const server = yield* postgres()
  mkdirSync(tables)
  handOver(tables)
  yield* server.query(
    `CREATE TABLESPACE small LOCATION '${tables}'`,
    "ALTER DATABASE postgres SET default_tablespace = small",
    ...["runs", "mailings"].flatMap((table) => [
      `CREATE TABLE ${table} (due float8 PRIMARY KEY) TABLESPACE small`,
      `INSERT INTO ${table} VALUES (${Date.now() - (Date.now() % runInterval)})`
    ])
  )
  return server
})

export const makeSite = Effect.fnUntraced(function* (nodes: number, logs: string, history: string, write: Write) {
  yield* Effect.promise(() => Promise.all([installRuntimes(), unpackReleased()]))
  const network = yield* makeNetwork(nodes + 2)
  const slots = network.slots.slice(0, nodes)
  const releaseSlot = nodes
  const nameSlot = network.slots.at(-1) as Slot
  const hosts = slots.map(({ host }) => host)
  const disk = yield* makeDisk(logs)
  const database = yield* serveTables(join(disk.path, "tables"))
  const list = yield* serveNames(nameSlot, hosts)
  const sockets = yield* folder
  const shared = {
    history,
    cookie: randomBytes(24).toString("hex"),
    dns: { domain, server: nameSlot.host },
    database: { url: database.url, socket: database.socket }
  }
  /** The processes that have not ended, by the index of their slot. */
  const live = new Map<number, Child>()
  let started = 0

  const launch = (index: number): void => {
    const { host, name, port, prefix } = network.slots[index] as Slot
    const id = `n${index + 1}.${++started}`
    const kind: Kind = index === releaseSlot ? "released" : index < fullNodes ? "full" : "plain"
    const isBun = kind !== "released" && bunSlots.includes(index)
    const web = join(sockets, id)
    // No static list has a plain node, so that only DNS lists those.
    const listed = slots.filter((_, slot) => (kind === "plain" ? seedSlots.includes(slot) : slot < fullNodes))
    const role: Role = {
      ...shared,
      peers: listed.map((slot) => `${slot.host}:${slot.port}`),
      id,
      kind,
      name,
      host,
      port,
      isElder: index < elders,
      epoch: Date.now() - now(),
      web
    }
    const own = inRuntime(isBun ? "bun" : "node", new URL(programs[kind], import.meta.url), JSON.stringify(role))
    const command = kind === "released" ? asReleased(own) : own
    const logged = ["sh", "-c", 'exec "$@" >>"$0"', join(disk.path, `n${index + 1}.log`)]
    write({ is: "started", by: id, kind, isBun })
    const child = new Child([...prefix, ...logged, ...command.toSpliced(1, 0, "--expose-gc")], {
      name: id,
      env: offline,
      ownGroup: true
    })
    live.set(index, child)
    const stopClient = kind === "full" ? startClient(id, web, write) : undefined
    void child.ended.then(({ code, signal, stderr }) => {
      stopClient?.()
      live.delete(index)
      write({ is: "ended", by: id, how: `${signal ?? `exit code ${code}`} ${stderr.slice(-1_000)}`.trim() })
    })
  }

  /** Sends a signal that ends a process, and returns an effect that waits for the end. */
  const end = (index: number, signal: "SIGKILL" | "SIGTERM"): Effect.Effect<void> => {
    const child = live.get(index)
    if (child === undefined) return Effect.void
    write({ is: "signal", by: child.name, signal })
    const ended = child.stop(signal, endTimeout)
    return Effect.asVoid(Effect.promise(() => ended))
  }

  const endAll = Effect.suspend(() => Effect.all([...live.keys()].map((index) => end(index, "SIGKILL"))))
  yield* Effect.addFinalizer(() => endAll)
  return {
    network,
    hosts,
    disk,
    database,
    list,
    live,
    /** The index of the slot of the last release, which follows those of this build. */
    releaseSlot,
    /** The indexes of the slots whose process a fault has stopped. */
    stopped: new Set<number>(),
    launch,
    end,
    endAll,
    /** Starts a process on each empty slot. */
    fill: Effect.sync(() => slots.forEach((_, index) => live.has(index) || launch(index))),
    tell: (index: number, order: Order) => live.get(index)?.type(JSON.stringify(order))
  }
})

export type Site = Effect.Success<ReturnType<typeof makeSite>>
