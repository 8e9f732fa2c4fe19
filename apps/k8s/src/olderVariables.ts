/** The variables that this program had in the releases 0.0.1 and 0.0.2. Their manifests keep working. */

type Environment = Readonly<Record<string, string | undefined>>

/** The older variables, with those that replace them. */
const olderVariables: Readonly<Record<string, ReadonlyArray<string>>> = {
  GC_NODE: ["GC_NODE_NAME"],
  GC_HOST: ["GC_TRANSPORT_TCP_HOST"],
  GC_PORT: ["GC_TRANSPORT_TCP_PORT", "GC_DISCOVERY_DNS_PORT"],
  GC_DNS_NAME: ["GC_DISCOVERY_DNS_DOMAIN"],
  GC_DNS_TYPE: ["GC_DISCOVERY_DNS_TYPE"],
  GC_RESOLV_CONF: ["GC_DISCOVERY_DNS_RESOLV_CONF"]
}

/** The defaults that came with `GC_DNS_NAME`. */
const olderDefaults = { GC_DISCOVERY_DNS_TYPE: "A", GC_DISCOVERY_DNS_HOST_TYPE: "ip" }

/** Whether Kubernetes has set the variable for a Service named `gc`. */
const isServiceLink = (name: string, value: string): boolean => name === "GC_PORT" && value.includes("://")

/** Replaces older variables, unless the current ones are set, too. `notes` has a line for each, for the log. */
export const renameVariables = (
  given: Environment
): { readonly env: Record<string, string>; readonly notes: ReadonlyArray<string> } => {
  const env: Record<string, string> = given["GC_DNS_NAME"] ? { ...olderDefaults } : {}
  const current: Record<string, string> = {}
  const notes: Array<string> = []
  for (const [name, value] of Object.entries(given)) {
    if (!value || isServiceLink(name, value)) continue
    const successors = Object.hasOwn(olderVariables, name) ? olderVariables[name] : undefined
    if (successors === undefined) current[name] = value
    else notes.push(`the variable ${name} is now called ${successors.join(" and ")}`)
    for (const successor of successors ?? []) env[successor] = value
  }
  return { env: { ...env, ...current }, notes }
}
