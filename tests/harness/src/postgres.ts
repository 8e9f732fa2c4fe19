/** PostgreSQL servers for tests and programs. Debian keeps `postgres` and `initdb` off the PATH: see scripts/interop/programs.mjs. */
import * as PgClient from "@effect/sql-pg/PgClient"
import * as Effect from "effect/Effect"
import * as Layer from "effect/Layer"
import * as Redacted from "effect/Redacted"
import { SqlClient } from "effect/sql/SqlClient"
import { spawnSync } from "node:child_process"
import { chmodSync, chownSync, readFileSync } from "node:fs"
import { join } from "node:path"
import { Child, patience } from "./Child.ts"
import { freePort } from "./ports.ts"
import { folder } from "./start.ts"

/** The user of the server processes: `nobody` instead of root, as which PostgreSQL does not run. */
export const user = process.getuid?.() === 0 ? { uid: 65_534, gid: 65_534 } : {}

/** Makes `user` the owner of a folder. */
export const handOver = (path: string): void => {
  chmodSync(path, 0o700)
  if (user.uid !== undefined) chownSync(path, user.uid, user.gid)
}

export interface Database {
  /** The URL for the owner, who may do anything. */
  readonly url: string
  /** The URL for `node`, who may not create tables. */
  readonly nodeUrl: string
  /** Runs statements as the owner, and returns the rows of the last one. */
  readonly query: (...statements: ReadonlyArray<string>) => Effect.Effect<ReadonlyArray<Record<string, unknown>>>
}

/** A running PostgreSQL server, and its first database. */
export interface Server extends Database {
  readonly port: number
  /** The path of its Unix socket, which works across network namespaces. */
  readonly socket: string
  readonly data: string
  readonly newDatabase: Effect.Effect<Database>
  /** Ends all processes of the server at once. */
  readonly kill: Effect.Effect<void>
  readonly start: Effect.Effect<void>
  /** Stops all processes of the server with SIGSTOP: connections stay open, without replies. `thaw` continues them. */
  readonly freeze: Effect.Effect<void>
  readonly thaw: Effect.Effect<void>
  readonly log: () => string
  /** The CPU time of all its processes since the start, in seconds. */
  readonly processorTime: () => number
}

/** A layer with a client of the database at `url`. On a busy machine, connecting can take longer than the default of 5 seconds. */
export const clientOf = (url: string, options: Partial<PgClient.PgPoolConfig> = {}) =>
  PgClient.layer({ url: Redacted.make(url), connectTimeout: patience, ...options })

const databaseAt = (port: number, name: string): Database => {
  const url = `postgres://owner@127.0.0.1:${port}/${name}`
  return {
    url,
    nodeUrl: url.replace("owner", "node"),
    query: (...statements) =>
      Effect.flatMap(SqlClient, (sql) =>
        Effect.forEach(statements, (statement) => sql.unsafe<Record<string, unknown>>(statement).unprepared)
      ).pipe(
        Effect.map((answers) => answers.at(-1) ?? []),
        Effect.provide(Layer.fresh(clientOf(url, { maxConnections: 1 }))),
        Effect.orDie
      )
  }
}

const childrenOf = (pid: number): ReadonlyArray<number> =>
  readFileSync(`/proc/${pid}/task/${pid}/children`, "utf8").split(" ").filter(Boolean).map(Number)

/** The CPU time of a process and its ended children, in seconds, or 0 if the process has just ended. */
const secondsOf = (pid: number): number => {
  try {
    const fields = readFileSync(`/proc/${pid}/stat`, "utf8")
      .replace(/^.*\) /, "")
      .split(" ")
    // utime, stime, cutime and cstime, in hundredths of a second.
    return fields.slice(11, 15).reduce((sum, each) => sum + Number(each), 0) / 100
  } catch {
    return 0
  }
}

/** Starts a server on an existing data folder. */
export const serve = Effect.fnUntraced(function* (data: string, port: number, settings: Record<string, string> = {}) {
  const all = {
    port: `${port}`,
    listen_addresses: "127.0.0.1",
    unix_socket_directories: data,
    // No test survives a power failure.
    fsync: "off",
    ...settings
  }
  const command = ["postgres", "-D", data, ...Object.entries(all).flatMap(([key, value]) => ["-c", `${key}=${value}`])]
  let child: Child
  const start = Effect.promise(async () => {
    child = new Child(command, { ...user, name: "postgres" })
    await child.until("it accepts connections", () => child.stderr.includes("ready to accept"))
  })
  const signalAll = (signal: NodeJS.Signals) => {
    // First the parent, so that it starts no process meanwhile.
    const { pid } = child
    child.signal(signal)
    for (const each of childrenOf(pid)) {
      try {
        process.kill(each, signal)
      } catch {
        // The process has just ended.
      }
    }
  }
  const kill = Effect.promise(async () => {
    if (child.outcome !== undefined) return
    signalAll("SIGCONT")
    await child.stop("SIGQUIT")
  })
  yield* Effect.acquireRelease(start, () => kill)
  const first = databaseAt(port, "postgres")
  let databases = 0
  const server: Server = {
    ...first,
    port,
    socket: join(data, `.s.PGSQL.${port}`),
    data,
    newDatabase: Effect.suspend(() => {
      const name = `test${++databases}`
      return Effect.as(first.query(`CREATE DATABASE ${name}`), databaseAt(port, name))
    }),
    kill,
    start,
    freeze: Effect.sync(() => signalAll("SIGSTOP")),
    thaw: Effect.sync(() => signalAll("SIGCONT")),
    log: () => child.stderr,
    processorTime: () => [...childrenOf(child.pid), child.pid].map(secondsOf).reduce((sum, each) => sum + each, 0)
  }
  return server
})

/** Whether the programs of PostgreSQL are on the PATH. */
export const isInstalled = (): boolean =>
  ["initdb", "postgres"].every((program) => spawnSync(program, ["--version"]).status === 0)

/** Runs a program of PostgreSQL to its end. Other tests of this process continue meanwhile, and renew their leases. */
export const runProgram = (...command: ReadonlyArray<string>): Effect.Effect<void> =>
  Effect.promise(async () => {
    const child = new Child(command, { ...user, cwd: "/" })
    if ((await child.endWithin(patience)).code !== 0) throw child.problem("failed")
  })

/** Creates and starts a server with the users `owner` and `node`. */
export const postgres = Effect.fnUntraced(function* (settings?: Record<string, string>) {
  const data = yield* folder
  handOver(data)
  const options = ["-U", "owner", "-A", "trust", "-E", "UTF8", "--locale=C", "--no-sync", "--no-instructions"]
  yield* runProgram("initdb", "-D", data, ...options)
  const server = yield* serve(data, yield* Effect.promise(freePort), settings)
  yield* server.query("CREATE ROLE node LOGIN")
  return server
})
