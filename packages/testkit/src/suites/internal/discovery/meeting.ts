import * as Address from "@gc/core/Address"
import type { DiscoveryContext } from "@gc/core/Discovery"
import * as Effect from "effect/Effect"
import { assert } from "@effect/vitest"
import {
  aWhile,
  awaitLookup,
  contextOf,
  type DiscoverySection,
  type KnownLookup,
  type Run,
  run,
  type Subject
} from "./subject.ts"

const at = (port: number) => Address.make("tcp", "127.0.0.1", port)

/** Returns the discovery context of a node in the cluster `suite-a`, which these checks share. */
const member = (name: string, port: number): DiscoveryContext => contextOf(name, [at(port)], "suite-a")

/** Whether a lookup has a node, with its current address or only its name. */
const has = (lookup: KnownLookup, { self }: DiscoveryContext, port: number): boolean =>
  lookup.set?.some(
    ({ address, name }) =>
      (name === undefined || name === self.name) &&
      (address === undefined ? name === self.name : address.host === "127.0.0.1" && address.port === port)
  ) === true

const finds = (subject: Subject, running: Run, node: DiscoveryContext, port: number) =>
  awaitLookup(
    subject,
    running,
    `a lookup that finds ${node.self.name} at port ${port}`,
    (lookup) => lookup._tag === "Peers" && has(lookup, node, port),
    running.lookups.length
  )

const loses = (subject: Subject, running: Run, node: DiscoveryContext, port: number) =>
  awaitLookup(
    subject,
    running,
    `a lookup that no longer finds ${node.self.name} at port ${port}`,
    (lookup) => lookup._tag === "Peers" && lookup.set !== undefined && !has(lookup, node, port),
    Math.max(0, running.lookups.length - 1)
  )

export const meeting: DiscoverySection = {
  name: "nodes that find each other",
  skip: ({ announces, meets }) =>
    announces && meets === true ? undefined : "nodes cannot find each other with this source alone",
  checks: [
    {
      name: "lets announced nodes of one cluster find each other until they stop",
      run: Effect.fnUntraced(function* (subject) {
        const a = member("a", 4_999)
        const b = member("b", 4_998)
        const first = yield* run(subject, a)
        const second = yield* run(subject, b)
        yield* Effect.all([finds(subject, first, b, 4_998), finds(subject, second, a, 4_999)], { concurrency: 2 })
        yield* second.stop
        yield* loses(subject, first, b, 4_998)
      })
    },
    {
      name: "finds no node of another cluster",
      run: Effect.fnUntraced(function* (subject) {
        const a = member("a", 4_999)
        const b = contextOf("b", [at(4_998)])
        const first = yield* run(subject, a)
        const second = yield* run(subject, b)
        for (const running of [first, second]) {
          yield* awaitLookup(
            subject,
            running,
            "a lookup",
            (lookup) => lookup._tag === "Peers" && lookup.set !== undefined
          )
        }
        yield* aWhile
        assert.isFalse(
          first.lookups.some((lookup) => has(lookup, b, 4_998)) ||
            second.lookups.some((lookup) => has(lookup, a, 4_999))
        )
      })
    },
    {
      name: "finds a node at its new address",
      run: Effect.fnUntraced(function* (subject) {
        const context = member("b", 4_998)
        const self = { ...context.self }
        const b = { ...context, self }
        const first = yield* run(subject, member("a", 4_999))
        yield* run(subject, b)
        yield* finds(subject, first, b, 4_998)
        self.addresses = [at(4_997)]
        yield* finds(subject, first, b, 4_997)
        yield* loses(subject, first, b, 4_998)
      })
    }
  ]
}
