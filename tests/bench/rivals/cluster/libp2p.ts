/**
 * A process with a node of js-libp2p: TCP, noise, yamux and identify, with all nodes in its bootstrap list. libp2p dials the list only
 * once, so failed dials are repeated every second. It also limits the connections per second from one host, so loopback is on its allow
 * list (LIMITS.md).
 */
import { noise } from "@chainsafe/libp2p-noise"
import { yamux } from "@chainsafe/libp2p-yamux"
import { bootstrap } from "@libp2p/bootstrap"
import { generateKeyPair } from "@libp2p/crypto/keys"
import { identify } from "@libp2p/identify"
import { peerIdFromPrivateKey, peerIdFromString } from "@libp2p/peer-id"
import { ping } from "@libp2p/ping"
import { tcp } from "@libp2p/tcp"
import { multiaddr } from "@multiformats/multiaddr"
import { createLibp2p } from "libp2p"
import { serve, type Slot, type Start } from "../../src/cluster/roles/role.ts"

const host = "/ip4/127.0.0.1"

/** The interval between redials of missing peers, in milliseconds. */
const redialInterval = 1_000

const privateKey = await generateKeyPair("Ed25519")

const address = ({ identity, port }: Slot): string => `${host}/tcp/${port}/p2p/${identity}`

const start: Start = async (self, slots, observer) => {
  const others = slots.filter(({ name }) => name !== self.name)
  const names = new Map(others.map(({ identity, name }) => [identity, name]))
  const node = await createLibp2p({
    privateKey,
    addresses: { listen: [`${host}/tcp/${self.port}`] },
    transports: [tcp()],
    connectionEncrypters: [noise()],
    streamMuxers: [yamux()],
    peerDiscovery: others.length === 0 ? [] : [bootstrap({ list: others.map(address) })],
    connectionManager: { allow: [host] },
    services: { identify: identify(), ping: ping() },
    start: false
  })
  const named = (onPeer: (name: string) => void) => (event: CustomEvent<{ toString: () => string }>) => {
    const name = names.get(event.detail.toString())
    if (name !== undefined) onPeer(name)
  }
  node.addEventListener("peer:connect", named(observer.up))
  node.addEventListener("peer:disconnect", named(observer.gone))
  await node.start()
  let isFirst = true
  const redial = setInterval(() => {
    if (isFirst) {
      isFirst = false
      return
    }
    for (const slot of others) {
      if (node.getConnections(peerIdFromString(slot.identity ?? "")).length > 0) continue
      node.dial(multiaddr(address(slot))).catch(() => {})
    }
  }, redialInterval)
  return {
    leave: async () => {
      clearInterval(redial)
      await node.stop()
    }
  }
}

await serve(start, peerIdFromPrivateKey(privateKey).toString())
