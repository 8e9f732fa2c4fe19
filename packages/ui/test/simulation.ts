/** Real nodes on a simulated network, watched by the page's real model, with a record of what has truly happened. */
import * as Leader from "@gc/core/Leader"
import * as Observer from "@gc/core/Observer"
import { Transport } from "@gc/core/Transport"
import * as Clock from "effect/Clock"
import * as Effect from "effect/Effect"
import * as Exit from "effect/Exit"
import * as Scope from "effect/Scope"
import { apply, type Known, unknown } from "../page/known.ts"
import { Overview } from "../src/internal/overview.ts"
import type { Update } from "../src/internal/update.ts"
import { watch } from "../src/internal/watch.ts"
import { cookie, type Deployment, deploy } from "./deployment.ts"

export const hosts = ["a", "b", "c", "d"] as const

export interface Setup extends Deployment {
  /** The hosts whose nodes are candidates for the job. */
  readonly candidates: ReadonlyArray<string>
}

export const plain: Setup = { names: "fixed", discovery: "list", candidates: ["a", "b"] }

/**
 * Something that is wrong for a while. `isolated` cuts a node off from the other nodes, and `hidden` from the page's server. The last
 * four concern only that server. After `unopened`, a new server knows nothing of the past.
 */
export interface Fault {
  readonly kind: "killed" | "stopped" | "frozen" | "isolated" | "hidden" | "cut" | "paused" | "closed" | "unopened"
  readonly host: string
  /** The name of the node that was running there. */
  readonly node: string | undefined
  readonly from: number
  to: number
}

/** Starts the cluster and its page. `onShown` is called whenever the page changes. */
export const simulate = Effect.fnUntraced(function* (
  seed: number,
  { candidates, ...deployment }: Setup,
  onShown: (known: Known, faults: ReadonlyArray<Fault>) => void
) {
  const clock = yield* Clock.Clock
  const { discovery, network, run, running, start } = yield* deploy(hosts, seed, deployment)
  const stand = (host: string) =>
    candidates.includes(host) ? running.get(host)!.build(Leader.layer("digest", Effect.never)) : Effect.void
  for (const host of hosts) yield* stand(host)

  const transport = network.transport("page")
  const onServer = Effect.provideService(Clock.Clock, network.clock("page"))
  const observer = yield* Observer.make({ cluster: "test", cookie, name: "page@page" }).pipe(
    Effect.provideService(Transport, transport),
    onServer
  )
  let overview = new Overview()
  const known = unknown()
  const faults: Array<Fault> = []
  const onUpdate = (update: Update): void => {
    apply(known, JSON.parse(JSON.stringify(update)))
    // All nodes share this process, which may really be overloaded. Three faults are rightly a problem for 10 minutes.
    const hasRecurred = faults.filter(({ host, kind }) => host !== "page" && kind !== "hidden").length >= 3
    const expected = ["overloaded", ...(hasRecurred ? ["breaking", "restarting"] : [])]
    known.figures = {
      ...known.figures,
      troubles: known.figures.troubles.filter(({ kind }) => !expected.includes(kind))
    }
    onShown(known, faults)
  }
  let scope = Scope.makeUnsafe()
  let everything: () => Update
  const open = Effect.gen(function* () {
    scope = Scope.makeUnsafe()
    const current = yield* Scope.provide(onServer(watch({ observer, discovery, first: [], overview, onUpdate })), scope)
    everything = () => current().everything()
    onUpdate(everything())
  })
  const close = Effect.suspend(() => run(Scope.close(scope, Exit.void)))
  yield* open
  yield* Effect.addFinalizer(() => Effect.andThen(network.resume("page"), close))

  const restart = Effect.fnUntraced(function* (host: string) {
    yield* start(host)
    yield* stand(host)
  })
  /** Changes the routes to the other nodes, apart from those that have been isolated themselves. */
  const routes = (host: string, change: typeof network.blackhole) =>
    Effect.suspend(() => {
      const isolated = faults.flatMap((fault) => (fault.kind === "isolated" && fault.to === Infinity ? fault.host : []))
      const others = hosts.filter((other) => other !== host && !isolated.includes(other))
      return Effect.forEach(others, (other) => change([host, other]))
    })
  const steps = (host: string) => ({
    killed: [running.get(host)?.kill, restart(host)],
    stopped: [running.get(host)?.stop, restart(host)],
    frozen: [network.pause(host), network.resume(host)],
    isolated: [routes(host, network.blackhole), routes(host, network.reopen)],
    hidden: [network.blackhole([host, "page"]), network.reopen([host, "page"])],
    cut: [network.partition([["page"]]), network.partition([])],
    unopened: [
      close,
      Effect.andThen(
        Effect.sync(() => (overview = new Overview())),
        open
      )
    ],
    paused: [network.pause("page"), network.resume("page")],
    closed: [close, open]
  })

  return {
    known,
    faults,
    /** Sends the whole state, as to a page that has reconnected. */
    reconnect: () => onUpdate(everything()),
    wait: (millis: number) => run(Effect.sleep(millis)),
    /** Begins a fault, and returns the effect that ends it. */
    begin: Effect.fnUntraced(function* (kind: Fault["kind"], host = "page") {
      const fault: Fault = {
        kind,
        host,
        node: running.get(host)?.name,
        from: clock.currentTimeMillisUnsafe(),
        to: Infinity
      }
      const [cause = Effect.void, repair = Effect.void] = steps(host)[kind]
      faults.push(fault)
      yield* cause
      return Effect.suspend(() => {
        fault.to = clock.currentTimeMillisUnsafe()
        return Effect.asVoid(repair)
      })
    })
  }
})
