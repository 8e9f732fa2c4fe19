/** Measures the life of a large cluster: as a whole, and as one process experiences it. */
import { freePorts } from "@gc/harness/ports"
import { fileURLToPath } from "node:url"
import { homeOf } from "../builds.ts"
import { compiled } from "../cluster/compiled.ts"
import { evenly, sharedProcesses } from "../cluster/idle.ts"
import type { Slot } from "../cluster/roles/role.ts"
import { chosen, isGc } from "../cluster/subjects.ts"
import { ask, askAll, withWorkers } from "../cluster/workers.ts"
import { largeLabel, oneOfLabel, steps } from "../labels.ts"
import { roundsOf, schedule } from "../rounds.ts"
import { Samples } from "../samples.ts"
import type { RunSection } from "../section.ts"
import { Meter, type Process } from "./meter.ts"

const source = fileURLToPath(new URL("../cluster/roles/large.ts", import.meta.url))

const [maxProcesses, seedCount] = [10, 3]

/** The size of both clusters with `--quick`. */
const quickSize = 4

/** A process, with the nodes that it is going to run. */
interface Host {
  readonly process: Process
  readonly slots: ReadonlyArray<Slot>
}

/** Takes one cluster through its steps. It stops at the first step that does not finish. */
type Life = (size: number, meter: Meter, spawn: () => Process) => Promise<void>

const processesOf = (hosts: ReadonlyArray<Host>): ReadonlyArray<Process> => hosts.map(({ process }) => process)

const namesOf = (hosts: ReadonlyArray<Host>): ReadonlyArray<string> =>
  hosts.flatMap(({ slots }) => slots.map(({ name }) => name))

/** Starts a process for each count, and numbers their nodes. A node without a port listens on port 0. */
const spawnHosts = (
  spawn: () => Process,
  counts: ReadonlyArray<number>,
  ports: ReadonlyArray<number> = []
): ReadonlyArray<Host> => {
  let number = 0
  return counts.map((length) => ({
    process: spawn(),
    slots: Array.from({ length }, () => ({ name: `n${number}`, port: ports[number++] ?? 0 }))
  }))
}

const kill = (hosts: ReadonlyArray<Host>): Promise<unknown> => Promise.all(hosts.map(({ process }) => process.kill()))

/** All nodes are real, and find each other through three seeds. */
const wholeCluster: Life = async (size, meter, spawn) => {
  const hosts = spawnHosts(spawn, evenly(size, Math.min(size, maxProcesses)))
  const [processes, joiner] = [processesOf(hosts), spawn()]
  await meter.load([...processes, joiner])

  // The seeds start first, because their ports are only known once they listen.
  const seeds: Array<string> = []
  const seedSlots = hosts.flatMap(({ slots }) => slots).slice(0, seedCount)
  for (const { process, slots } of hosts) {
    for (const slot of slots.filter((one) => seedSlots.includes(one))) {
      seeds.push(...(await ask(process, { order: "start", slots: [slot], seeds })))
    }
  }
  const form = () =>
    Promise.all(
      hosts.map(({ process, slots }) =>
        ask(process, { order: "start", slots: slots.filter((one) => !seedSlots.includes(one)), seeds })
      )
    )
  if (!(await meter.step({ name: steps.form, processes, act: form, until: { size, leaders: 0 } }))) return

  const open = () => askAll(processes, { order: "open" })
  if (!(await meter.step({ name: steps.open, processes, act: open, until: { size, leaders: 1 } }))) return

  await meter.idle(processes)

  const join = async () => {
    await ask(joiner, { order: "start", slots: [{ name: "joiner", port: 0 }], seeds, waits: true })
    await ask(joiner, { order: "open" })
  }
  const grown = { size: size + 1, leaders: 1 }
  if (!(await meter.step({ name: steps.join, processes: [...processes, joiner], act: join, until: grown }))) return

  const [victims, survivors] = [hosts.slice(-1), [...processes.slice(0, -1), joiner]]
  const names = namesOf(victims)
  await askAll(survivors, { order: "expect", names })
  const shrunk = { size: grown.size - names.length, leaders: 1 }
  await meter.step({ name: steps.kill, processes: survivors, act: () => kill(victims), until: shrunk })
}

/**
 * One node has a process to itself and is measured. The others are light: each has a link only to that node, so the machine carries one
 * link for each member instead of a full mesh.
 */
const oneProcess: Life = async (size, meter, spawn) => {
  const tenth = Math.max(1, Math.floor(size / 10))
  const counts = [...sharedProcesses(size - 1 - tenth), tenth]
  // A peer that restarts has to listen on the same port again.
  const ports = await freePorts(size - 1)
  const [peers, restarted] = [spawnHosts(spawn, counts, ports), spawnHosts(spawn, counts, ports)]
  const measured = spawn()
  const processes = [measured]
  await meter.load([measured, ...processesOf(peers), ...processesOf(restarted)])
  const startLight = async (hosts: ReadonlyArray<Host>, seeds: ReadonlyArray<string>) =>
    (
      await Promise.all(
        hosts.map(({ process, slots }) => ask(process, { order: "start", slots, seeds, isLight: true }))
      )
    ).flat()

  const seeds = await startLight(peers, [])
  let addresses: ReadonlyArray<string> = []
  const join = async () => {
    addresses = await ask(measured, { order: "start", slots: [{ name: "measured", port: 0 }], seeds })
  }
  const until = { size, leaders: 0 }
  if (!(await meter.step({ name: steps.joinAll, processes, act: join, until }))) return

  await meter.idle(processes)

  await ask(measured, { order: "expect", names: namesOf(peers) })
  const restart = () => kill(peers).then(() => startLight(restarted, addresses))
  if (!(await meter.step({ name: steps.restart, processes, act: restart, until }))) return

  const victims = restarted.slice(-1)
  await ask(measured, { order: "expect", names: namesOf(victims) })
  await meter.step({ name: steps.kill, processes, act: () => kill(victims), until: { size: size - tenth, leaders: 0 } })
}

const section =
  (name: string, defaultSize: number, labelOf: (size: number) => string, life: Life): RunSection =>
  async (context) => {
    const { nodes, progress, published, quick, signal } = context
    const samples = new Samples(name)
    for (const size of nodes ?? [quick ? quickSize : defaultSize]) {
      for (const [round, subject] of schedule(chosen(context).filter(isGc), () => roundsOf(context, 1))) {
        progress(`${name}: ${labelOf(size)}, ${subject.name}, round ${round}`)
        const meter = new Meter(context, subject.name, labelOf(size))
        const program = published ? compiled(source, homeOf(subject)) : source
        await withWorkers({ name: `process of ${subject.name}`, program, signal }, (spawn: () => Process) =>
          life(size, meter, spawn)
        )
        meter.addTo(samples)
      }
    }
    return { name, measurements: samples.measurements, ratios: [] }
  }

export const large: RunSection = section("large", 100, largeLabel, wholeCluster)

export const largeOne: RunSection = section("large-one", 300, oneOfLabel, oneProcess)
