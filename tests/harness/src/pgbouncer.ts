import { freePort } from "./ports.ts"
import { folder, start } from "./start.ts"
import { handOver, user } from "./postgres.ts"
import * as Effect from "effect/Effect"
import { writeFileSync } from "node:fs"
import { join } from "node:path"

const configurationOf = (folder: string, port: number, server: number): string => `
[databases]
* = host=127.0.0.1 port=${server}
[pgbouncer]
pool_mode = transaction
listen_addr = 127.0.0.1
listen_port = ${port}
unix_socket_dir =
auth_type = trust
auth_file = ${folder}/users
admin_users = admin
`

/** Starts pgbouncer in transaction mode, in front of the PostgreSQL server at port `server`. */
export const pgbouncer = Effect.fnUntraced(function* (server: number) {
  const directory = yield* folder
  const port = yield* Effect.promise(freePort)
  const file = join(directory, "pgbouncer.ini")
  writeFileSync(join(directory, "users"), '"node" ""\n"admin" ""\n')
  writeFileSync(file, configurationOf(directory, port, server))
  handOver(directory)
  const { child } = yield* start(["pgbouncer", file], user)
  yield* Effect.promise(() => child.until("it listens", () => child.stderr.includes("process up")))
  return {
    url: `postgres://node@127.0.0.1:${port}/postgres`,
    log: () => child.stderr
  }
})
