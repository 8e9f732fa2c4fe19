/**
 * A process with a node of Moleculer: the TCP transporter with a static list. UDP discovery is off, since it would send packets to all
 * interfaces. The node announces loopback as its address, so that the others dial it there.
 */
import moleculer from "moleculer"
import { serve, type Start } from "../../src/cluster/roles/role.ts"

const host = "127.0.0.1"

const start: Start = async (self, slots, observer) => {
  const broker = new moleculer.ServiceBroker({
    nodeID: self.name,
    namespace: "bench",
    logger: false,
    transporter: {
      type: "TCP",
      options: {
        udpDiscovery: false,
        port: self.port,
        urls: slots.map(({ name, port }) => `tcp://${host}:${port}/${name}`).join(",")
      }
    }
  })
  const local = broker.registry.nodes.localNode
  if (local === undefined) throw new Error("Moleculer has no local node")
  local.hostname = host
  local.ipList = [host]
  broker.localBus.on("$node.connected", ({ node }) => observer.up(node.id))
  broker.localBus.on("$node.disconnected", ({ node }) => observer.gone(node.id))
  await broker.start()
  return { leave: () => broker.stop() }
}

await serve(start)
