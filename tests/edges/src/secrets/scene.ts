/** What a set-up with secrets runs in: a home folder, environment variables, servers on loopback, and a log. */
import * as ConfigProvider from "effect/ConfigProvider"
import * as Effect from "effect/Effect"
import * as Exit from "effect/Exit"
import * as Logger from "effect/Logger"
import * as References from "effect/References"
import * as Scope from "effect/Scope"
import { once } from "node:events"
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs"
import type { AddressInfo, Server } from "node:net"
import { tmpdir } from "node:os"
import { join } from "node:path"
import { inspect } from "node:util"
import { vi } from "vitest"

export const pem = (name: string): string =>
  readFileSync(new URL(`../../../transports/test/fixtures/${name}`, import.meta.url), "utf8")

export const cookie = `hex:${"c0".repeat(32)}`
export const password = "kT4wq9ZrLm2Xv7Bd"

/** The cookie in `~/.gc.cookie`, which a node would use if it lost its own. Strangers have it too. */
export const otherCookie = `hex:${"0d".repeat(32)}`

/** A part of each secret, because a message may shorten what it quotes. */
const traces = [cookie.slice(4, 20), otherCookie.slice(4, 20), password, ...pem("node-a.key").match(/\w{12}/g)!]

export class Scene {
  readonly #home = mkdtempSync(join(tmpdir(), "gc-secrets-"))
  readonly #scope = Scope.makeUnsafe()
  /** Every log entry and error, with its fields and causes. */
  readonly output: Array<string> = []
  warnings: Array<string> = []

  constructor() {
    this.setVariables({ HOME: this.#home, USERPROFILE: this.#home })
    this.file(".gc.cookie", otherCookie)
  }

  get leaks(): ReadonlyArray<string> {
    return this.output.filter((text) => traces.some((trace) => text.includes(trace)))
  }

  setVariables(variables: Readonly<Record<string, string>>): void {
    for (const [name, value] of Object.entries(variables)) vi.stubEnv(name, value)
  }

  /** Writes a private file, and returns its path. */
  file(name: string, text: string): string {
    const path = join(this.#home, name)
    writeFileSync(path, text, { mode: 0o600 })
    return path
  }

  record(level: string, entry: unknown): void {
    const text = inspect(entry, { depth: 10 })
    this.output.push(text)
    // A busy machine can pause any test, which gc warns about.
    if (/warn/i.test(level) && !text.includes("the event loop")) this.warnings.push(text)
  }

  /** Runs an effect with the scene's log and variables. What it opens stays open until the scene closes. */
  run<A, E>(effect: Effect.Effect<A, E, Scope.Scope>): Promise<A> {
    const logger = Logger.map(Logger.formatStructured, (entry) => this.record(entry.level, entry))
    const variables = ConfigProvider.fromEnv({ env: { ...process.env } as Record<string, string> })
    return effect.pipe(
      Scope.provide(this.#scope),
      Effect.provide([Logger.layer([logger]), ConfigProvider.layer(variables)]),
      Effect.provideService(References.MinimumLogLevel, "All"),
      Effect.runPromise
    )
  }

  onClose(close: () => unknown): void {
    Effect.runSync(
      Scope.addFinalizer(
        this.#scope,
        Effect.promise(async () => close())
      )
    )
  }

  /** Starts a server, and returns its host and port. */
  async listen(server: Server): Promise<string> {
    await once(server.listen(0, "127.0.0.1"), "listening")
    this.onClose(() => server.close())
    return `127.0.0.1:${(server.address() as AddressInfo).port}`
  }

  async close(): Promise<void> {
    await Effect.runPromise(Scope.close(this.#scope, Exit.void))
    vi.unstubAllEnvs()
    rmSync(this.#home, { recursive: true })
  }
}
