/** Declares the situations of this suite. Each is one function, which runs once for each API and returns what it has seen. */
import type { Cluster } from "@gc/core/Cluster"
import type { Cluster as NodeCluster } from "@gc/node"
import type * as Effect from "effect/Effect"
import type * as Scope from "effect/Scope"
import { describe, expect, it } from "vitest"

export const apis = ["node", "effect"] as const

export type Api = (typeof apis)[number]

/** One step of an app, as its author would write it with each API. The scope of the effect lasts as long as the node. */
export interface Code<A> {
  readonly node: (cluster: NodeCluster) => A | Promise<A>
  readonly effect: Effect.Effect<A, unknown, Cluster | Scope.Scope>
}

type Situation = (api: Api) => Promise<unknown>

/** Declares a situation that has the same outcome with both APIs. */
export const same = (behaviour: string, expected: unknown, situation: Situation): void =>
  void describe(`${behaviour},`, () => {
    it.each(apis)("with the %s API", async (api) => expect(await situation(api)).toEqual(expected))
  })

/** Declares a deliberate difference. `because` says why it stays. */
export const differs = (
  subject: string,
  expected: Readonly<Record<Api, unknown>> & { readonly because: string },
  situation: Situation
): void =>
  void describe(`${subject} differs, because ${expected.because}`, () => {
    it.each(apis)("with the %s API", async (api) => {
      expect(expected.node).not.toEqual(expected.effect)
      expect(await situation(api)).toEqual(expected[api])
    })
  })

/** Matches a list of log lines that has a line with this text. */
export const logged = (text: RegExp): unknown => expect.arrayContaining([expect.stringMatching(text)])
