/** Runs the code of `gcluster doctor`, `gcluster stats` and the live page in this process, and returns what they say. */
// The table calls the tools' own modules, because a process for each verdict would cost several times as much CPU.
/* oxlint-disable no-restricted-imports */
import * as Configuration from "@gc/core/Configuration"
import type { Plugins } from "@gc/core/Plugin"
import * as Dns from "@gc/discovery-dns"
import * as DnsDoctor from "@gc/discovery-dns/doctor"
import * as Epmd from "@gc/discovery-epmd"
import * as EpmdDoctor from "@gc/discovery-epmd/doctor"
import * as Gossip from "@gc/discovery-gossip"
import * as GossipDoctor from "@gc/discovery-gossip/doctor"
import * as Postgres from "@gc/discovery-postgres"
import * as PostgresDoctor from "@gc/discovery-postgres/doctor"
import * as Redis from "@gc/discovery-redis"
import * as RedisDoctor from "@gc/discovery-redis/doctor"
import * as Static from "@gc/discovery-static"
import * as Tcp from "@gc/transport-tcp"
import * as Ws from "@gc/transport-ws"
import * as Duration from "effect/Duration"
import * as Effect from "effect/Effect"
import * as Option from "effect/Option"
import { discoveriesOf } from "../../../../packages/cli/src/internal/cluster/discoveriesOf.ts"
import { type Entrance, listeningPeers } from "../../../../packages/cli/src/internal/cluster/entrance.ts"
import { examine } from "../../../../packages/cli/src/internal/doctor/examine.ts"
import type { Finding } from "../../../../packages/cli/src/internal/doctor/finding.ts"
import { prepare } from "../../../../packages/cli/src/internal/cluster/prepare.ts"
import { snapshot } from "../../../../packages/cli/src/internal/cluster/watching.ts"
import type { Module } from "../../../../packages/cli/src/internal/inside.ts"
import { measure } from "../../../../packages/cli/src/internal/stats/measure.ts"
import { survey } from "../../../../packages/cli/src/internal/stats/survey.ts"
import { listStats } from "../../../../packages/cli/src/internal/stats/tables.ts"
import { judge } from "../../../../packages/ui/page/judge.ts"
import { apply, unknown } from "../../../../packages/ui/page/known.ts"
import { textOf } from "../../../../packages/ui/page/words.ts"
import { Overview } from "../../../../packages/ui/src/internal/overview.ts"
import { watch } from "../../../../packages/ui/src/internal/watch.ts"

export const plugins: Plugins = {
  discovery: [Static.plugin, Dns.plugin, Gossip.plugin, Epmd.plugin, Postgres.plugin, Redis.plugin],
  transport: [Tcp.plugin, Ws.plugin],
  resolver: [Epmd.resolverPlugin]
}

const checks: Readonly<Record<string, Module>> = {
  dns: DnsDoctor,
  epmd: EpmdDoctor,
  gossip: GossipDoctor,
  postgres: PostgresDoctor,
  redis: RedisDoctor
}

export const read = (settings: object) => Effect.map(Configuration.read(settings, plugins), Option.getOrThrow)

const enter = Effect.fnUntraced(function* (settings: object) {
  const prepared = yield* Effect.flatMap(read(settings), prepare)
  const { configuration, observer, problem } = prepared
  if (observer === undefined) return yield* Effect.die(problem)
  const first = configuration.transports.flatMap(listeningPeers)
  return { ...prepared, observer, first, via: undefined } satisfies Entrance
})

/** The findings of the doctor, when it runs with the settings of a node. */
export const findings = Effect.fnUntraced(function* (settings: object) {
  const all: Array<Finding> = []
  yield* examine(yield* read(settings), {
    report: (finding) => Effect.sync(() => void all.push(finding)),
    progress: () => Effect.void,
    listenFor: Duration.seconds(4),
    loadExports: (key) => Effect.succeed(checks[key] ?? {})
  })
  return all
})

/** The warnings and failures among them. */
export const doctor = (settings: object) =>
  Effect.map(findings(settings), (all) =>
    all
      .filter(({ status }) => status === "warning" || status === "failed")
      .map(({ about, detail }) => `${about}: ${detail}`)
  )

/**
 * The missing peers, problems and notes of `stats`. Here and on the page, overload is left out: all nodes share this
 * process, which may really be overloaded.
 */
export const stats = Effect.fnUntraced(function* (settings: object) {
  const entrance = yield* enter(settings)
  const { by, view } = yield* snapshot(entrance)
  const { observer } = entrance
  const [measured, surveyed] = yield* Effect.all(
    [measure(observer, view.members, new Map([[by.node.name, by.peer]])), survey(observer, view.members, by)],
    { concurrency: 2 }
  )
  const { hint, records } = listStats(measured, surveyed, Date.now())
  const texts = records.map((record) => JSON.stringify(record))
  return [...texts.filter((text) => /^{"kind":"(missing"|problem","problem":"(?!overloaded))/.test(text)), hint].filter(
    Boolean
  )
}, Effect.scoped)

/** Opens the live page, and returns a function that reads it. */
export const page = Effect.fnUntraced(function* (settings: object) {
  const { configuration, first, observer } = yield* enter(settings)
  const known = unknown()
  yield* watch({
    overview: new Overview(),
    observer,
    first,
    discovery: yield* discoveriesOf(configuration),
    onUpdate: (update) => apply(known, JSON.parse(JSON.stringify(update)))
  })
  return () => {
    const { names, problems } = judge(known)
    const complaints = problems
      .filter(({ key }) => !key.startsWith("overloaded"))
      .map(({ what, when = [], why = "" }) => textOf([...what, ": ", ...when, why], (name) => name))
    return { names, complaints, isFlawless: known.figures.isFlawless }
  }
})

export type Page = Effect.Success<ReturnType<typeof page>>
