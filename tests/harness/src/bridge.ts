/** A bridge that connects network namespaces, as a switch connects machines. Only root can create one. */
import { ipBatch } from "./namespaces.ts"

/** An address with its prefix length, such as `10.20.0.7/24`. */
export type Interface = string

/** The commands that add addresses to a device. Without `nodad`, an IPv6 address is unusable for a second. */
const assign = (device: string, addresses: ReadonlyArray<Interface>): ReadonlyArray<string> =>
  addresses.map((address) => `address add ${address} dev ${device}${address.includes(":") ? " nodad" : ""}`)

export class Bridge {
  readonly #namespace: string | undefined
  #ports = 0

  /** Creates the bridge in a namespace. Pass `undefined` only if this process already runs in a namespace of its own. */
  constructor(namespace: string | undefined, addresses: ReadonlyArray<Interface> = []) {
    this.#namespace = namespace
    ipBatch(namespace, [
      // Without a MAC address of its own, a bridge borrows that of a port and loses it when the port is removed.
      "link add br0 address 02:00:00:00:00:01 type bridge forward_delay 0",
      "link set br0 up",
      ...assign("br0", addresses)
    ])
  }

  /** Connects a new device in a namespace to the bridge, and returns the name of its port. */
  plug(namespace: string, addresses: ReadonlyArray<Interface>, device = "eth0"): string {
    const port = `port${++this.#ports}`
    ipBatch(this.#namespace, [`link add ${port} master br0 up type veth peer name ${device} netns ${namespace}`])
    ipBatch(namespace, [`link set ${device} up`, ...assign(device, addresses)])
    return port
  }

  /** Drops all packets from and to a port. The device at its other end stays up. */
  unplug(port: string): void {
    ipBatch(this.#namespace, [`link set ${port} nomaster`])
  }
}
