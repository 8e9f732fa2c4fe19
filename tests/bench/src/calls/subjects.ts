/** The subjects of `calls`. */
import type { Subject } from "../links/subjects.ts"

/** The subjects, in the order of the report. */
export const subjects: ReadonlyArray<Subject> = [
  { name: "effect-rpc", pair: "effect-rpc", about: "effect/rpc over a socket of node:net", calls: true },
  { name: "gc-rpc", pair: "gc-rpc", about: "@gc/rpc over plain TCP, the same group and serialization", calls: true },
  { name: "gc-rpc-psk", pair: "gc-rpc-psk", about: "the same with the default security, TLS", calls: true },
  { name: "gc-node", pair: "gc-node", about: "@gc/node over plain TCP: promises and JSON", calls: true },
  { name: "gc-node-psk", pair: "gc-node-psk", about: "the same with the default security, TLS", calls: true },
  { name: "moleculer", pair: "moleculer", about: "Moleculer's TCP transporter: actions", calls: true, rival: true },
  { name: "libp2p", pair: "libp2p", about: "js-libp2p: tcp, noise, yamux, one stream", calls: true, rival: true }
]
