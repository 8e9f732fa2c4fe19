import * as Effect from "effect/Effect"
import type * as Scope from "effect/Scope"
import { mkdtempSync, rmSync } from "node:fs"
import { tmpdir } from "node:os"
import { join } from "node:path"
import { Child } from "./Child.ts"
import { freePort } from "./ports.ts"

/** The servers that use the protocol of Redis. */
export const programs = ["redis-server", "valkey-server"] as const

export interface RedisOptions {
  /** Default: `redis-server`. */
  readonly program?: (typeof programs)[number]
  /** Default: a free port. */
  readonly port?: number
  /** Further settings of the server's configuration, each with its argument or arguments. */
  readonly settings?: Readonly<Record<string, string | ReadonlyArray<string>>>
}

export interface Redis {
  readonly port: number
  readonly url: string
  /** Kill this process to stop the server. */
  readonly child: Child
}

/** Starts a server on loopback that saves nothing, and waits until it accepts connections. Its folder is removed when it exits. */
export const startRedis = async (options: RedisOptions = {}): Promise<Redis> => {
  const { program = "redis-server", port = await freePort(), settings } = options
  const dir = mkdtempSync(join(tmpdir(), "gc-redis-"))
  const all = { port: `${port}`, bind: "127.0.0.1", save: "", dir, ...settings }
  const flags = Object.entries(all).flatMap(([name, value]) => [`--${name}`, value].flat())
  const child = new Child([program, ...flags], { name: program })
  void child.ended.then(() => rmSync(dir, { recursive: true, force: true }))
  await child.said("Ready to accept connections")
  return { port, url: `redis://127.0.0.1:${port}`, child }
}

/** Starts a server that is killed when the scope closes. */
export const redis = (options?: RedisOptions): Effect.Effect<Redis, never, Scope.Scope> =>
  Effect.acquireRelease(
    Effect.promise(() => startRedis(options)),
    ({ child }) => Effect.promise(() => child.kill())
  )
