/** Starts processes together, and measures when each sees all others. */
import { chosen, type Subject, gc, libp2p, moleculer } from "./cluster/subjects.ts"
import { ProcessGroup } from "./cluster/processes.ts"
import { limitRemark, Samples } from "./samples.ts"
import { ratioOf } from "./report/statistics.ts"
import { roundsOf, schedule } from "./rounds.ts"
import { atLeast, type Ratio, type RunSection } from "./section.ts"
import { formationLabel, units } from "./labels.ts"

/** The timeout in milliseconds. */
const limitOf = (size: number): number => (size <= 10 ? 20_000 : 30_000)

/** The number of rounds, of the default three. */
const roundsFor = (size: number, { rival }: Subject): number => {
  if (rival) return 1
  return size <= 10 ? 3 : 2
}

export const formationRatios = (samples: Samples, size: number): ReadonlyArray<Ratio> => {
  const compare = (of: string, likeForLike: string) => {
    const pair = [
      samples.of(of, formationLabel(size), units.fromStart),
      samples.of(gc.name, formationLabel(size), units.fromStart)
    ] as const
    return ratioOf(...pair, {
      what: formationLabel(size),
      target: atLeast(5),
      likeForLike: `the same list of nodes; ${likeForLike}${limitRemark(...pair)}`
    })
  }
  return [
    ...compare(moleculer.name, "Moleculer neither authenticates nor encrypts, and gossips every 2 s"),
    ...compare(libp2p.name, "both authenticate and encrypt; libp2p dials its list after 1 s")
  ]
}

/** Measures clusters of 3 and 30 processes. `detection` measures clusters of 10. */
export const formation: RunSection = async (context) => {
  const { nodes, progress, published, quick, signal } = context
  const sizes = nodes ?? (quick ? [3] : [3, 30])
  const samples = new Samples("formation")
  for (const size of sizes) {
    const limit = limitOf(size)
    const what = formationLabel(size)
    // More than ten processes of a rival take longer than all measurements of gc. They run only if --nodes names them.
    const all = chosen(context).filter(({ rival }) => !rival || size <= 10 || nodes !== undefined)
    for (const [round, subject] of schedule(all, (one) => roundsOf(context, roundsFor(size, one)))) {
      const { name } = subject
      progress(`formation: ${size} × ${name}, round ${round}`)
      await ProcessGroup.use(
        { contestant: subject, nodes: Array.from({ length: size }, () => 1), published, signal },
        async (group) => {
          const before = await group.cpuSeconds()
          const startedAt = group.start()
          const seen = await group.sees(group.processes, { up: group.processes }, limit)
          samples.addTime(name, what, units.fromStart, seen === undefined ? undefined : seen - startedAt, limit)
          if (seen === undefined) return
          samples.add(name, what, units.fromSpawn, seen - group.spawnedAt)
          samples.add(name, what, units.work, (await group.cpuSeconds()) - before)
        }
      )
    }
  }
  return {
    name: "formation",
    measurements: samples.measurements,
    ratios: sizes.flatMap((size) => formationRatios(samples, size))
  }
}
