import { assert, describe, it } from "@effect/vitest"
import { logTo } from "@gc/harness/logs"
import { handOver, postgres } from "@gc/harness/postgres"
import { folder } from "@gc/harness/start"
import { until } from "@gc/harness/until"
import { contextOf, run } from "@gc/discovery-tests/nodes"
import * as Context from "effect/Context"
import * as Effect from "effect/Effect"
import * as Layer from "effect/Layer"
import * as Redacted from "effect/Redacted"
import { SqlClient } from "effect/sql/SqlClient"
import { generateKeyPairSync } from "node:crypto"
import { mkdirSync, readFileSync, rmSync, symlinkSync, writeFileSync } from "node:fs"
import fs from "node:fs/promises"
import { syncBuiltinESMExports } from "node:module"
import { join } from "node:path"
import { vi } from "vitest"
import { clientOf } from "../src/internal/client.ts"
import { ownSourceAt } from "./source.ts"

const pem = (name: string) => readFileSync(new URL(`../../../tests/transports/test/fixtures/${name}`, import.meta.url))
const pairOf = (name: string) => ({ cert: pem(`${name}.pem`), key: pem(`${name}.key`) })
const ca = pem("ca.pem")

/** Starts a server that demands a client certificate, and returns a URL that names these files. */
const setUp = Effect.fnUntraced(function* (first: object) {
  const server = yield* postgres()
  for (const [name, content] of Object.entries({
    "server.crt": pem("node-a.pem"),
    "server.key": pem("node-a.key"),
    ca
  })) {
    writeFileSync(join(server.data, name), content)
    handOver(join(server.data, name))
  }
  yield* server.query("ALTER SYSTEM SET ssl = on", "ALTER SYSTEM SET ssl_ca_file = 'ca'")
  writeFileSync(join(server.data, "pg_hba.conf"), "hostssl all owner all trust clientcert=verify-ca\n")
  yield* server.kill
  yield* server.start
  const place = yield* folder
  const write = (files: object) => {
    for (const [name, content] of Object.entries(files)) {
      if (content === undefined) rmSync(join(place, name))
      else writeFileSync(join(place, name), content)
    }
  }
  write(first)
  return { url: `${server.url}?sslrootcert=${place}/ca&sslcert=${place}/cert&sslkey=${place}/key`, place, write }
})

/** Ends the client's connection, and returns what the server knows about the next one. */
const reconnect = Effect.fnUntraced(function* (sql: SqlClient) {
  yield* Effect.flip(sql`SELECT pg_terminate_backend(pg_backend_pid())`)
  const own = sql`SELECT pid, client_dn FROM pg_stat_ssl WHERE pid = pg_backend_pid()`
  return (yield* Effect.retry(own, { times: 1 }))[0]
})

describe("the certificate files of the plugin's client", () => {
  it.live("are read for each new connection, which falls back to the last good ones without a warning", () => {
    const logs: Array<string> = []
    return Effect.gen(function* () {
      const { url, write } = yield* setUp({ ca, ...pairOf("node-a") })
      const sql = Context.get(yield* Layer.build(clientOf(Redacted.make(url))), SqlClient)
      const otherType = generateKeyPairSync("ed25519").privateKey.export({ type: "pkcs8", format: "pem" })
      const bundle = Buffer.concat([pem("other-ca.pem"), ca])
      const commented = String(pem("node-a.pem")).replace(/^/gm, "# ")
      const pids = new Set()
      for (const [what, files, expected] of [
        ["the start", {}, "node-a"],
        ["half a renewal", { cert: pem("node-b.pem") }, "node-a"],
        ["a key of another type", { key: otherType }, "node-a"],
        ["the other half", { key: pem("node-b.key") }, "node-b"],
        ["authorities that are cut off", { ca: bundle.subarray(0, -200) }, "node-b"],
        ["authorities that are cut off in their last line", { ca: bundle.subarray(0, -10) }, "node-b"],
        ["a key in place of the authority", { ca: otherType }, "node-b"],
        ["an indented authority", { ca: `  ${String(ca)}` }, "node-b"],
        ["empty files", { ca: "", cert: "", key: "" }, "node-b"],
        ["deleted files", { ca: undefined, cert: undefined, key: undefined }, "node-b"],
        ["files that are back", { ca: bundle, ...pairOf("node-a") }, "node-a"],
        [
          "an old certificate in a comment",
          { ...pairOf("node-b"), cert: `${commented}\n${String(pem("node-b.pem"))}` },
          "node-b"
        ]
      ] as const) {
        write(files)
        const row = yield* reconnect(sql)
        assert.strictEqual(row.client_dn, `/CN=${expected}`, what)
        assert.isFalse(pids.has(row.pid), what)
        pids.add(row.pid)
      }
      assert.isEmpty(logs)
    }).pipe(Effect.provide(logTo(logs)))
  })

  it.live("are found again if their paths have .. after a symbolic link", () =>
    Effect.gen(function* () {
      const { place, url, write } = yield* setUp({ ca, ...pairOf("node-a") })
      for (const name of ["app", "release"]) mkdirSync(join(place, name))
      symlinkSync("../release", join(place, "app/current"))
      write({ "app/ca": pem("other-ca.pem") })
      const linked = url.replaceAll(place, `${place}/app/current/..`)
      const sql = Context.get(yield* Layer.build(clientOf(Redacted.make(linked))), SqlClient)
      assert.strictEqual((yield* reconnect(sql)).client_dn, "/CN=node-a")
      write(pairOf("node-b"))
      assert.strictEqual((yield* reconnect(sql)).client_dn, "/CN=node-b")
    })
  )

  it.live("don't keep connections from opening while a read hangs, and aren't read again meanwhile", () =>
    Effect.gen(function* () {
      const { url } = yield* setUp({ ca, ...pairOf("node-a") })
      const sql = Context.get(yield* Layer.build(clientOf(Redacted.make(url))), SqlClient)
      const mount = Promise.withResolvers()
      const open = vi.spyOn(fs, "open").mockReturnValue(mount.promise)
      syncBuiltinESMExports()
      yield* Effect.addFinalizer(() =>
        Effect.sync(() => {
          open.mockRestore()
          syncBuiltinESMExports()
          mount.reject(new Error("the mount has failed"))
        })
      )
      yield* sql`SELECT 1`
      assert.lengthOf(open.mock.calls, 0)
      for (let round = 0; round < 3; round++) assert.strictEqual((yield* reconnect(sql)).client_dn, "/CN=node-a")
      assert.lengthOf(open.mock.calls, 1)
    })
  )

  it.live("let a discovery recover from an outdated authority and an expired certificate", () =>
    Effect.gen(function* () {
      const { url, write } = yield* setUp({ ca: pem("other-ca.pem"), ...pairOf("expired") })
      const { lookups } = yield* run(yield* ownSourceAt(url), contextOf("a"))
      const says = (text: RegExp) =>
        until(String(text), () => text.test(lookups.at(-1) ?? "?"), { details: () => lookups.join("\n") })
      yield* says(/if you use sslrootcert/)
      write({ ca })
      yield* says(/refused this node's certificate/)
      write(pairOf("node-a"))
      yield* says(/^$/)
    })
  )
})
