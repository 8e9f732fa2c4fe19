/** Child processes and temporary folders that end with a scope. */
import * as Effect from "effect/Effect"
import type * as Scope from "effect/Scope"
import { mkdtempSync, rmSync } from "node:fs"
import { tmpdir } from "node:os"
import { join } from "node:path"
import { Child, type ChildOptions, type Outcome } from "./Child.ts"

/** A child for programs with Effect. A timeout is a defect. */
export class Started<C extends Child = Child> {
  readonly child: C
  readonly ended: Effect.Effect<Outcome>

  constructor(child: C) {
    this.child = child
    this.ended = Effect.promise(() => child.ended)
  }

  until<A>(what: string, find: (child: C) => A | false | undefined): Effect.Effect<A> {
    return Effect.promise(() => this.child.until(what, () => find(this.child)))
  }

  /** Waits until stdout contains `text`. */
  said(text: string): Effect.Effect<true> {
    return Effect.promise(() => this.child.said(text))
  }

  /** Waits until stdout matches `pattern`. */
  matched(pattern: RegExp): Effect.Effect<RegExpExecArray> {
    return Effect.promise(() => this.child.matched(pattern))
  }
}

/** Starts a process, and kills it when the scope closes. */
export const start = (
  command: ReadonlyArray<string>,
  options?: ChildOptions
): Effect.Effect<Started, never, Scope.Scope> =>
  Effect.acquireRelease(
    Effect.sync(() => new Started(new Child(command, options))),
    ({ child }) => Effect.promise(() => child.kill())
  )

/** Creates a temporary folder, and removes it when the scope closes. */
export const folder: Effect.Effect<string, never, Scope.Scope> = Effect.acquireRelease(
  Effect.sync(() => mkdtempSync(join(tmpdir(), "gc-"))),
  (path) => Effect.sync(() => rmSync(path, { recursive: true, force: true }))
)
