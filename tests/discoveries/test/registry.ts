import type * as Discovery from "@gc/core/Discovery"
import { node } from "@gc/harness/Child"
import { start } from "@gc/harness/start"
import type * as Duration from "effect/Duration"
import * as Effect from "effect/Effect"
import type * as Scope from "effect/Scope"
import { fileURLToPath } from "node:url"

/** The options that all these discoveries have. */
export interface Times {
  readonly lease?: Duration.Input
  readonly timeout?: Duration.Input
}

/** Creates a source for a server. Its connections are closed with the scope, after the nodes that use it. */
export type SourceAt = (url: string, times?: Times) => Effect.Effect<Discovery.Source, unknown, Scope.Scope>

/** An empty server for one test, which lists nodes. */
export interface Registry {
  readonly url: string
  /** A module that exports `sourceAt`, a `SourceAt`. */
  readonly module: URL
  readonly sourceAt: SourceAt
  /** The number of listed incarnations. */
  readonly listed: Effect.Effect<number>
}

/** A server that can fail in every way. */
export interface Breakable extends Registry {
  /** Kills its process. */
  readonly kill: Effect.Effect<void>
  readonly start: Effect.Effect<void>
  /** Suspends its process: connections stay open without a response. */
  readonly freeze: Effect.Effect<void>
  readonly thaw: Effect.Effect<void>
  /** The ways in which it can lose its data while it runs. */
  readonly losses: ReadonlyArray<Effect.Effect<unknown>>
  /** The number of connections of nodes. */
  readonly connections: Effect.Effect<number>
}

/** Returns the command that runs a program of this folder with the source of the registry. */
const command = ({ module, url }: Pick<Registry, "module" | "url">, program: string, ...args: ReadonlyArray<string>) =>
  node(new URL(program, import.meta.url), fileURLToPath(module), url, ...args)

/** Starts a process with one node (`process.ts`), and waits until the node runs. `flags` are for Node.js. */
export const startProcess = (
  registry: Pick<Registry, "module" | "url">,
  name: string,
  { env = {}, flags = [] }: { readonly flags?: ReadonlyArray<string>; readonly env?: Record<string, string> } = {}
) => {
  const [executable = "", ...args] = command(registry, "process.ts", name)
  return Effect.tap(start([executable, ...flags, ...args], { name, env }), (program) => program.said("started\n"))
}

/** Starts a process with many nodes (`manyNodes.ts`). */
export const startMany = (registry: Registry, from: number, count: number, total: number) =>
  start(command(registry, "manyNodes.ts", `${from}`, `${count}`, `${total}`), { name: `nodes from ${from}` })
