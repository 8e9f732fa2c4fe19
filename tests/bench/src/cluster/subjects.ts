/** The subjects that form clusters. */
import { fileURLToPath } from "node:url"
import { type Built, chosenOf } from "../builds.ts"
import type { RunContext } from "../section.ts"

export interface Subject extends Built {
  readonly program: string
  /** Whether the benchmark has to install it. Tests run without it. */
  readonly rival?: true
}

const at = (path: string): string => fileURLToPath(new URL(path, import.meta.url))

/** gc with the default security, TLS. */
const gc: Subject = { name: "gc", program: at("roles/gc.ts") }

/** Whether it runs gc, of either build. */
export const isGc = ({ program }: Subject): boolean => program === gc.program

/** The same with `@gc/node`. Only `idle` measures it. */
export const gcNode: Subject = { name: "gc-node", program: at("roles/gcNode.ts") }

/** A mesh on `node:tls` alone: each pair connects once with a pre-shared key, and sends heartbeats. */
const raw: Subject = { name: "raw-mesh", program: at("roles/raw.ts") }

const moleculer: Subject = {
  name: "moleculer",
  program: at("../../rivals/cluster/moleculer.ts"),
  rival: true
}

const libp2p: Subject = { name: "libp2p", program: at("../../rivals/cluster/libp2p.ts"), rival: true }

export const subjects: ReadonlyArray<Subject> = [raw, gc, moleculer, libp2p]

/** The subjects to measure. */
export const chosen = (context: RunContext): ReadonlyArray<Subject> => chosenOf(subjects, context, isGc)
