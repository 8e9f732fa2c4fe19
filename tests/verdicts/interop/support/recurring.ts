/** The rows for faults that gc repairs or works around, so that the cluster looks sound at almost any moment. */
import { freePort } from "@gc/harness/ports"
import { redis } from "@gc/harness/redis"
import * as Effect from "effect/Effect"
import type * as Scope from "effect/Scope"
import { connect, createServer, type Socket } from "node:net"
import { type Deployment, formed, type Running } from "./deployment.ts"
import { until } from "./until.ts"

/** The node that the tools ask, and the name that they have to mention. */
type Setup = (deployment: Deployment) => Effect.Effect<{ sound: Running; culprit: string }, unknown, Scope.Scope>

/** A node counts the faults of one second as one. */
const nextSecond = Effect.sleep("1100 millis")

const crashLoop = (settings: object): Setup =>
  Effect.fnUntraced(function* ({ plan, run, spawn }) {
    const sound = yield* run(yield* plan("a"))
    const faulty = yield* plan("c", { settings, isUnlisted: true })
    const hasMembers = (count: number) =>
      until(`there are ${count} members`, () => Effect.map(sound.cluster.members, ({ length }) => length === count))
    for (let restarts = 0; ; restarts++) {
      const { crash } = yield* spawn(faulty)
      yield* hasMembers(2)
      if (restarts === 3) return { sound, culprit: (yield* sound.cluster.members)[1]!.name }
      yield* Effect.all([nextSecond, crash, hasMembers(1)])
    }
  })

/** Plans a node that advertises the address of a proxy. `reset` breaks the connections that go through it. */
const behindProxy = Effect.fnUntraced(function* ({ plan }: Deployment, base: string) {
  const [port, advertisedPort] = [yield* Effect.promise(freePort), yield* Effect.promise(freePort)]
  const sockets: Array<Socket> = []
  const reset = Effect.sync(() => sockets.splice(0).forEach((each) => each.destroy()))
  const server = createServer((near) => {
    const far = connect(port, "127.0.0.1")
    for (const end of [near, far]) sockets.push(end.on("error", () => [near, far].map((each) => each.destroy())))
    near.pipe(far).pipe(near)
  }).listen(advertisedPort, "127.0.0.1")
  yield* Effect.addFinalizer(() => Effect.map(reset, () => server.close()))
  return { ...(yield* plan(base, { advertisedPort, transport: { port } })), reset }
})

const restarts = /keeps restarting|has restarted 3 times/

/** Each fault, with the words for its cause in the tools, and in a warning of the asked node if that is affected. */
export const recurringFaults: Readonly<Record<string, { cause: RegExp; warning?: RegExp; setUp: Setup }>> = {
  "a node with a fixed name that keeps crashing": { cause: restarts, warning: restarts, setUp: crashLoop({}) },
  "a node with a generated name that keeps crashing": {
    cause: restarts,
    warning: restarts,
    setUp: crashLoop({ node: undefined })
  },
  "a link that keeps breaking": {
    cause: /keeps breaking|has lost its link/,
    warning: /keeps breaking/,
    setUp: Effect.fnUntraced(function* (deployment) {
      const [a, c] = [yield* behindProxy(deployment, "a"), yield* behindProxy(deployment, "c")]
      const sound = yield* deployment.run(a)
      yield* formed([sound, yield* deployment.run(c)])
      const linkedAt = Effect.map(sound.cluster.links, ([link]) => link?.since ?? 0)
      for (let breaks = 0; breaks < 3; breaks++) {
        const [, before] = yield* Effect.all([nextSecond, linkedAt, a.reset, c.reset])
        yield* until("the link is back", () => Effect.map(linkedAt, (at) => at > before))
      }
      return { sound, culprit: c.name }
    })
  },
  "two members that can't connect to each other": {
    cause: /cannot connect|do not see each other/,
    setUp: Effect.fnUntraced(function* ({ plan, run }) {
      const [a, b, c] = [yield* plan("a"), yield* plan("b"), yield* plan("c")]
      const sound = yield* run(a)
      yield* run({ ...b, blockedPort: c.port })
      const { cluster } = yield* run({ ...c, blockedPort: b.port })
      yield* formed([sound], [a, b, c])
      yield* until("a dial of the other member has failed", () =>
        Effect.map(cluster.peers, (all) =>
          all.some(({ failure, name, sources }) => name === b.name && failure && sources.includes("neighbours"))
        )
      )
      return { sound, culprit: b.name }
    })
  },
  "a registry that starts to reject the password": {
    cause: /discovery source.* fail/,
    warning: /password/,
    setUp: Effect.fnUntraced(function* ({ plan, run }) {
      const { port, url } = yield* redis()
      const settings = { discovery: { redis: { url } } }
      const [sound, other] = [yield* run(yield* plan("a", { settings })), yield* run(yield* plan("b", { settings }))]
      yield* formed([sound, other])
      connect(port, "127.0.0.1").resume().end("CONFIG SET requirepass other\r\nCLIENT KILL USER default\r\n")
      return { sound, culprit: "redis" }
    })
  }
}
