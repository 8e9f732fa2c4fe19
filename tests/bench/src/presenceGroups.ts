/** Measures the CPU time of two servers while HTTP streams connect, each of which publishes its user and follows its tenant. */
import { sum } from "@gc/harness/statistics"
import type { Worker } from "@gc/harness/Worker"
import { fileURLToPath } from "node:url"
import { rivals } from "./builds.ts"
import { compiled } from "./cluster/compiled.ts"
import type * as Clients from "./cluster/roles/tenantClients.ts"
import type * as Server from "./cluster/roles/tenantServer.ts"
import { ask, askAll, withWorkers } from "./cluster/workers.ts"
import { ratioOf } from "./report/statistics.ts"
import { roundsOf, schedule } from "./rounds.ts"
import { Samples } from "./samples.ts"
import { atMost, type RunContext, type RunSection, type Section } from "./section.ts"

const name = "presence-groups"
const tenantSize = 10
const apis = ["effect", "node"] as const

type Process = Worker<Server.Order | Clients.Order, Server.Answers & Clients.Answers>

interface Trial {
  readonly api: (typeof apis)[number]
  readonly following: Server.Following
  readonly streams: number
}

const programOf = ({ published }: RunContext, role: string): string => {
  const program = fileURLToPath(new URL(`cluster/roles/${role}.ts`, import.meta.url))
  return published ? compiled(program, rivals) : program
}

/** Returns the seconds of CPU time that both servers need until every stream has been told of all users of its tenant. */
const measure = (context: RunContext, { api, following, streams }: Trial): Promise<number> =>
  withWorkers(
    { name: `process of ${name}`, program: programOf(context, "tenantServer"), signal: context.signal },
    async (spawn: (other?: string) => Process) => {
      const servers = [spawn(), spawn()] as const
      const clients = servers.map(() => spawn(programOf(context, "tenantClients")))
      const start = { order: "start", api, following } as const
      const first = await ask(servers[0], { ...start, name: "a@127.0.0.1", seeds: [] })
      const second = await ask(servers[1], { ...start, name: "b@127.0.0.1", seeds: first.addresses })
      await askAll(servers, { order: "meet", servers: servers.length })

      // Each server gets half of every tenant. A tenant's users arrive far apart, so their changes are seldom sent together.
      const tenants = streams / tenantSize
      const lines = following === "unfollowed" || following === "unsent" ? 1 : 1 + tenantSize
      const connect = ({ port }: typeof first, side: number) => {
        const paths = Array.from({ length: streams / 2 }, (_, at) => `/tenant-${at % tenants}/user-${side}-${at}`)
        return ask(clients[side] as Process, { order: "connect", port, paths, lines })
      }
      const before = sum(await askAll(servers, { order: "cpu" }))
      await Promise.all([first, second].map(connect))
      return sum(await askAll(servers, { order: "cpu" })) - before
    }
  )

const whatOf = (streams: number): string => `connecting ${streams.toLocaleString("en-US")} streams in tenants of ten`

/** Filtering takes quadratic time, so it is only measured with the `few` streams. */
export const measureGroups = async (
  context: RunContext,
  few: number,
  ...more: ReadonlyArray<number>
): Promise<Section> => {
  const samples = new Samples(name)
  const trials = apis.flatMap((api): ReadonlyArray<Trial> => [
    { api, following: "filtered", streams: few },
    ...[few, ...more].flatMap((streams) =>
      (["unfollowed", "unsent", "groups"] as const).map((following) => ({ api, following, streams }))
    )
  ])
  for (const [, trial] of schedule(trials, () => roundsOf(context, 1))) {
    const [subject, what] = [`${trial.api}-${trial.following}`, whatOf(trial.streams)]
    context.progress(`${name}: ${subject}, ${what}`)
    samples.add(subject, what, "s of CPU", await measure(context, trial))
  }
  const ratios = apis.flatMap((api) =>
    [few, ...more].map(whatOf).flatMap((what) => {
      const of = (following: Server.Following) => samples.of(`${api}-${following}`, what, "s of CPU")
      const text = { what: `CPU time of ${what}` }
      return [
        ...ratioOf(of("unsent"), of("unfollowed"), {
          ...text,
          target: atMost(1.56),
          likeForLike: "both write to each socket once"
        }),
        ...ratioOf(of("groups"), of("unfollowed"), {
          ...text,
          likeForLike: "the first also writes ten changes to each socket"
        })
      ]
    })
  )
  return { name, measurements: samples.measurements, ratios }
}

export const presenceGroups: RunSection = (context) =>
  context.quick ? measureGroups(context, 100, 200) : measureGroups(context, 2_000, 20_000)
