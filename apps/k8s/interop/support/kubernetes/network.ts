/** The network of the pods: one bridge in the network namespace of this process, and a namespace for each pod. */
import { Bridge } from "@gc/harness/bridge"
import { addNamespace, ip } from "@gc/harness/namespaces"

/** The address of the bridge. */
export const gateway = "10.244.0.1"

/** The address of the cluster's DNS server. */
export const nameServer = "10.96.0.10"

/** The place of a pod in the network. `name` is that of its namespace. */
export interface Sandbox {
  readonly name: string
  readonly address: string
  /** Drops all packets from and to the pod. */
  readonly unplug: () => void
}

let bridge: Bridge

export const createBridge = (): void => {
  bridge = new Bridge(undefined, [`${gateway}/16`])
  ip("link", "set", "lo", "up")
  ip("address", "add", `${nameServer}/32`, "dev", "lo")
}

let created = 0

/** Creates a namespace with an address that no pod had before. */
export const createSandbox = (): Sandbox => {
  const name = `pod${++created}`
  const address = `10.244.1.${created}`
  addNamespace(name)
  const port = bridge.plug(name, [`${address}/16`])
  ip("-n", name, "route", "add", "default", "via", gateway)
  return { name, address, unplug: () => bridge.unplug(port) }
}

export const removeSandbox = ({ name }: Sandbox): void => void ip("netns", "del", name)
