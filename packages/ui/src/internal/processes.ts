import type { Member } from "@gc/core/Member"
import type { Activity } from "@gc/core/Observer"
import type { Process } from "./update.ts"

interface Entry {
  /** The random part of the node's name, if gc has generated the name. */
  readonly id: string | undefined
  process: Process
}

/** The number of processes beyond which those that the page doesn't show are forgotten. */
const maxEntries = 1_024

/** Remembers the process of each node, and labels the nodes that have a generated name with their host name. */
export class Processes {
  readonly #entries = new Map<string, Entry>()

  onActivity(
    { instance, name }: Pick<Member, "instance" | "name">,
    { hostname, pid, runtime, script }: Activity
  ): void {
    const id = instance.slice(0, 8)
    const process = { ...this.#entries.get(name)?.process, hostname, pid, script, runtime }
    this.#entries.set(name, { id: name.startsWith(`node-${id}@`) && hostname !== "" ? id : undefined, process })
  }

  /** Forgets a node's process after a restart, because the new process may never report its own details. */
  onRestart(name: string): void {
    this.#entries.delete(name)
  }

  /**
   * Returns the processes of the nodes that the page shows. Others may yet turn out to have crashed. `listed` contains the nodes in the
   * table, whose labels have to differ. Only members get a new label, so a node that is down keeps its last one.
   */
  current(
    members: ReadonlyMap<string, unknown>,
    listed: ReadonlySet<string>,
    isMentioned: (name: string) => boolean
  ): ReadonlyArray<readonly [name: string, process: Process]> {
    const isShown = (name: string): boolean => listed.has(name) || isMentioned(name)
    const counts = new Map<string, number>()
    for (const [name, { id, process }] of this.#entries) {
      if (this.#entries.size > maxEntries && !isShown(name)) this.#entries.delete(name)
      if (!listed.has(name) || id === undefined) continue
      for (const label of labelsOf(process)) counts.set(label, (counts.get(label) ?? 0) + 1)
    }
    for (const [name, entry] of this.#entries) {
      if (entry.id === undefined || (!members.has(name) && entry.process.label !== undefined)) continue
      // Containers can share both their host name and their pid.
      const label =
        labelsOf(entry.process).find((each) => counts.get(each) === 1) ?? `${entry.process.hostname} (${entry.id})`
      if (label !== entry.process.label) entry.process = { ...entry.process, label }
    }
    return [...this.#entries].flatMap(([name, { process }]) => (isShown(name) ? [[name, process]] : []))
  }
}

const labelsOf = ({ hostname, pid }: Process): ReadonlyArray<string> => [hostname, `${hostname} (pid ${pid})`]
