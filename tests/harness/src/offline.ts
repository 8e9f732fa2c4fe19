import { spawnSync } from "node:child_process"
import { readFileSync } from "node:fs"
import { beforeEach } from "vitest"

/** Commands that create a network namespace with only loopback. The second one works for some users without root. */
const machines = ["-n", "-rn"].map((flag) => ["unshare", flag, "sh", "-c", 'ip link set lo up && exec "$@"', "machine"])
const permitted = machines.find(([program = "", ...args]) => spawnSync(program, [...args, "true"]).status === 0)

/** The prefix that runs a command on a machine without a network. */
export const machine = permitted ?? machines[0] ?? []

/** Whether tests with such machines run. In CI they always do, since a skipped test could go unnoticed. */
export const isEnabled = permitted !== undefined || process.env["CI"] !== undefined

/** Skips the tests of the current suite if there are no such machines, and says why. */
export const requireMachines = (): void =>
  beforeEach(({ skip }) => skip(!isEnabled, "network namespaces need Linux, unshare, ip, and root or user namespaces"))

/** The prefix that runs a command as process 1, like in a container. Signals have no default action there. */
export const asFirst = ["unshare", "--pid", "--fork", "--kill-child"]

/** The process 1 of a command with `asFirst`, or `undefined` before it has started. */
export const firstOf = (pid: number): number | undefined => {
  const [child = ""] = readFileSync(`/proc/${pid}/task/${pid}/children`, "utf8").split(" ")
  return child === "" ? undefined : Number(child)
}
