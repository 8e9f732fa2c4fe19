/** The contestants that form clusters. */
import { fileURLToPath } from "node:url"
import { type Built, chosenOf } from "../builds.ts"
import type { RunContext } from "../section.ts"

export interface Contestant extends Built {
  readonly program: string
  readonly args?: ReadonlyArray<string>
  /** Whether the benchmark has to install it. Tests run without it. */
  readonly rival?: true
}

const at = (path: string): string => fileURLToPath(new URL(path, import.meta.url))

/** gc with the default security, TLS. */
export const gc: Contestant = { name: "gc", program: at("roles/gc.ts") }

/** Whether it runs gc, of either build. */
export const isGc = ({ program }: Contestant): boolean => program === gc.program

/** A mesh on `node:net` alone: each pair connects once, and authenticates with a shared secret. */
export const raw: Contestant = { name: "raw-mesh", program: at("roles/raw.ts") }

export const moleculer: Contestant = {
  name: "moleculer",
  program: at("../../rivals/cluster/moleculer.ts"),
  rival: true
}

export const libp2p: Contestant = { name: "libp2p", program: at("../../rivals/cluster/libp2p.ts"), rival: true }

/** An idle process that has loaded these modules. */
export const bare = (modules: ReadonlyArray<string>): Contestant => ({
  name: "effect loaded, idle",
  program: at("roles/bare.ts"),
  args: modules
})

export const contestants: ReadonlyArray<Contestant> = [raw, gc, moleculer, libp2p]

/** The contestants to measure. */
export const chosen = (context: RunContext): ReadonlyArray<Contestant> => chosenOf(contestants, context, isGc)
