/** Network namespaces of Linux, as machines for tests. Only root can create them. */
import * as Effect from "effect/Effect"
import type * as Scope from "effect/Scope"
import { execFileSync, spawnSync } from "node:child_process"
import { existsSync } from "node:fs"

/** Runs the `ip` of iproute2, and returns its output. */
export const ip = (...args: ReadonlyArray<string>): string =>
  execFileSync("ip", args, { stdio: ["ignore", "pipe", "pipe"] }).toString()

/** Runs several commands of `ip` in one process: in a namespace, or else in the one of this process. */
export const ipBatch = (namespace: string | undefined, lines: ReadonlyArray<string>): void => {
  const args = [...(namespace === undefined ? [] : ["-n", namespace]), "-batch", "-"]
  execFileSync("ip", args, { input: `${lines.join("\n")}\n`, stdio: "pipe" })
}

/** The prefix of a command that runs in a namespace. */
export const inside = (namespace: string): ReadonlyArray<string> => ["ip", "netns", "exec", namespace]

/** The reason why this machine cannot run a command in a network namespace, or `undefined` if it can. */
export const unavailable = (...command: ReadonlyArray<string>): string | undefined => {
  if (process.platform !== "linux") return "network namespaces need Linux"
  if (process.getuid?.() !== 0) return "network namespaces need root"
  const name = `gc-${process.pid}-probe`
  try {
    ip("netns", "add", name)
    try {
      if (command.length > 0) ip("netns", "exec", name, ...command)
    } finally {
      ip("netns", "del", name)
    }
    return undefined
  } catch (error) {
    return `cannot create a network namespace: ${String(error)}`
  }
}

let created = 0

/** Creates a namespace whose loopback interface is up. */
export const addNamespace = (name: string): void => {
  ip("netns", "add", name)
  ip("-n", name, "link", "set", "lo", "up")
}

/** The namespaces of `makeNamespace` that still exist. */
const owned = new Set<string>()

const deleteAll = (names: Iterable<string>): void => {
  const input = Array.from(names, (name) => `netns del ${name}\n`).join("")
  if (input !== "") spawnSync("ip", ["-force", "-batch", "-"], { input })
}

process.on("exit", () => deleteAll(owned))

/** The namespaces of processes that were killed before they could remove them. */
const stale = (): ReadonlyArray<string> =>
  [...ip("netns", "list").matchAll(/^gc-scoped-(\d+)-\d+\b/gm)].flatMap(([name, pid]) =>
    existsSync(`/proc/${pid}`) ? [] : name
  )

/** Creates a namespace and returns its name. It is removed when the scope closes or this process exits. */
export const makeNamespace: Effect.Effect<string, never, Scope.Scope> = Effect.acquireRelease(
  Effect.sync(() => {
    if (owned.size === 0) deleteAll(stale())
    const name = `gc-scoped-${process.pid}-${++created}`
    owned.add(name)
    addNamespace(name)
    return name
  }),
  (name) =>
    Effect.sync(() => {
      removeAll([name])
      owned.delete(name)
    })
)

/** Creates two namespaces with a veth pair between them. Both ends have the name `device`, and are down. */
export const makePair = (device: string): readonly [string, string] => {
  const id = `gc-${process.pid}-${++created}`
  const pair = [`${id}a`, `${id}b`] as const
  for (const name of pair) ip("netns", "add", name)
  ip("link", "add", device, "netns", pair[0], "type", "veth", "peer", "name", device, "netns", pair[1])
  return pair
}

/** Removes namespaces, and kills the processes that still run there, such as the daemon epmd. */
export const removeAll = (namespaces: ReadonlyArray<string>): void => {
  for (const name of namespaces) {
    for (const pid of ip("netns", "pids", name).split("\n")) if (pid !== "") kill(Number(pid))
    ip("netns", "del", name)
  }
}

const kill = (pid: number): void => {
  try {
    process.kill(pid, "SIGKILL")
  } catch {
    // The process has just ended.
  }
}
