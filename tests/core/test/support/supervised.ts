import type { Cluster } from "@gc/core/Cluster"
import { closable } from "@gc/harness/closable"
import { TestNodes } from "@gc/testkit"
import { Clock, Effect, Layer, type Scope } from "effect"
import { TestClock } from "effect/testing"
import { logging } from "./background.ts"

/** One run of a server's process. */
export interface Process {
  readonly host: string
  /** Ends the process without warning, and never returns. */
  readonly crash: Effect.Effect<never>
}

/** Servers that run an app in virtual time, and that a supervisor starts again `restartDelay` milliseconds after their end. */
export const supervised = Effect.fnUntraced(function* (
  hosts: ReadonlyArray<string>,
  app: (process: Process) => Layer.Layer<never, unknown, Cluster>,
  seed = 1,
  restartDelay = 2_000
) {
  const clock = yield* Clock.Clock
  const now = () => clock.currentTimeMillisUnsafe()
  const lines: Array<string> = []
  const logged = Effect.provide(logging(lines))
  const world = yield* logged(TestNodes.make(hosts, { network: { seed } }))
  const up = new Map<string, TestNodes.TestNode>()
  /** Closes the layers of each server, which then stops without a signal unless it has had one. */
  const closings = new Map<string, Effect.Effect<void>>()
  const restartsAt = new Map<string, number>()
  /** The servers that are down because of their work. */
  const crashed = new Set<string>()
  let [fewest, mostCrashed] = [hosts.length, 0]

  const end = (host: string, how: "kill" | "stop" | "crash", delay = restartDelay): Effect.Effect<void> =>
    Effect.suspend(() => {
      const node = up.get(host)
      if (node === undefined) return Effect.void
      up.delete(host)
      restartsAt.set(host, now() + delay)
      fewest = Math.min(fewest, up.size)
      if (how === "crash") mostCrashed = Math.max(mostCrashed, crashed.add(host).size)
      return how === "stop" ? Effect.andThen(world.run(closings.get(host)!), node.stop) : node.kill
    })
  /** Lets a server get a signal, on which it doesn't get as far as leaving. */
  const signal = (host: string): Effect.Effect<void> =>
    Effect.sync(() => up.get(host)?.cluster.unstableInternals().shutdown.begin())
  const launch = (host: string, node: TestNodes.TestNode): Effect.Effect<unknown, unknown, Scope.Scope> => {
    up.set(host, node)
    crashed.delete(host)
    // What the process has written before it dies is still delivered.
    const crash = Effect.sleep(5).pipe(
      Effect.andThen(Effect.suspend(() => (up.get(host) === node ? end(host, "crash") : Effect.void))),
      Effect.andThen(Effect.never)
    )
    const { close, layer } = closable(Layer.provide(app({ host, crash }), logging(lines)))
    closings.set(host, close)
    return node.build(layer)
  }
  /** Lets time pass, and restarts the servers that have ended. */
  const pass = Effect.fnUntraced(function* (seconds: number) {
    for (const until = now() + seconds * 1_000; now() < until;) {
      yield* TestClock.adjust(Math.min(1_000, until - now()))
      for (const [host, at] of restartsAt) {
        if (now() < at) continue
        restartsAt.delete(host)
        yield* launch(host, yield* logged(world.start(host)))
      }
    }
  })
  for (const host of hosts) yield* launch(host, world.nodes[host] as TestNodes.TestNode)
  /** Returns the most servers that were down at once because of their work, since the last call. */
  const takeMostCrashed = (): number => {
    const most = mostCrashed
    mostCrashed = 0
    return most
  }
  const linesAbout = (name: string) => lines.filter((line) => line.includes(name))
  return {
    network: world.network,
    run: world.run,
    up,
    linesAbout,
    now,
    end,
    pass,
    signal,
    fewest: () => fewest,
    takeMostCrashed
  }
})
