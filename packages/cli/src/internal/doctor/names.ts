import * as Findings from "@gc/core/unstable/Findings"
import type { Finding } from "./finding.ts"
import type { Examined } from "./peers.ts"

/** What is known about the node that doctor is checking. */
export interface Own {
  /** The configured name; `undefined` if there is none. */
  readonly name: string | undefined
  /** The instance id of the node that already listens on the configured port; `undefined` if none does. */
  readonly instance: string | undefined
  /**
   * Whether the configured port is 0. In that case, a running node with the same name may be the checked node itself.
   */
  readonly anyPort: boolean
}

/** Groups the nodes that answered by their name. Each name maps the instance ids that use it to their addresses. */
const instancesOf = (examined: ReadonlyArray<Examined>): ReadonlyMap<string, ReadonlyMap<string, string>> => {
  const byName = new Map<string, Map<string, string>>()
  for (const { diagnosis } of examined) {
    const { address = "", node } = diagnosis
    if (node === undefined) continue
    byName.getOrInsert(node.name, new Map()).set(node.instance, address)
  }
  return byName
}

const checkName = (name: string, instances: ReadonlyMap<string, string>, own: Own): Finding | undefined => {
  if (instances.size > 1) {
    return Findings.failed("names", name, "name_conflict", `at ${[...instances.values()].join(" and ")}`)
  }
  const [[instance, address] = []] = instances
  if (name !== own.name || instance === own.instance) return undefined
  return own.anyPort
    ? Findings.warning("names", name, "name_in_use", `at ${address}`)
    : Findings.failed("names", name, "name_conflict", `one is already running at ${address}`)
}

/** Checks that no two nodes have the same name, because the second one cannot join. */
export const checkNames = (own: Own, examined: ReadonlyArray<Examined>): ReadonlyArray<Finding> => {
  const names = instancesOf(examined)
  const found = [...names].map(([name, each]) => checkName(name, each, own)).filter((each) => each !== undefined)
  if (found.length > 0 || names.size === 0) return found
  return [
    Findings.ok(
      "names",
      "",
      names.size === 1
        ? "found one other node, and no name conflict"
        : `found ${names.size} nodes, all with different names`
    )
  ]
}
