/** The subjects of `links` and `memory`. */
import { type Built, chosenOf } from "../builds.ts"
import type { RunContext } from "../section.ts"

/** A way to send messages between the two processes of a pair. */
export interface Subject extends Built {
  /** The program of the two processes. Subjects with the same program share them. */
  readonly pair: string
  readonly about: string
  /** Whether round trips and requests are measured, too. */
  readonly calls: boolean
  /** Whether the benchmark has to install it. Tests run without it. */
  readonly rival?: true
}

/** The subjects, in the order of the report. */
export const subjects: ReadonlyArray<Subject> = [
  { name: "write", pair: "raw", about: "node:net, one write per message", calls: true },
  { name: "cork", pair: "raw", about: "node:net, corked for each batch", calls: true },
  {
    name: "slab",
    pair: "raw",
    about: "node:net, small messages copied into slabs of 64 KiB: the fastest way",
    calls: true
  },
  { name: "slab-tls", pair: "raw-tls", about: "the same over TLS 1.3 with a pre-shared key", calls: true },
  { name: "ws-send", pair: "ws", about: "ws, one send per message", calls: true },
  { name: "ws-cork", pair: "ws", about: "ws, the socket corked for each batch", calls: true },
  { name: "gc-tcp-batch", pair: "gc-tcp", about: "gc over plain TCP, a channel of bytes, sendAll", calls: false },
  { name: "gc-tcp-send", pair: "gc-tcp", about: "the same, one send per message", calls: true },
  { name: "gc-tcp-typed", pair: "gc-tcp", about: "gc over plain TCP, a typed channel", calls: true },
  { name: "gc-psk-batch", pair: "gc-psk", about: "gc over TCP with the default security, TLS; sendAll", calls: false },
  { name: "gc-psk-send", pair: "gc-psk", about: "the same, one send per message", calls: true },
  {
    name: "gc-tcp-lent-batch",
    pair: "gc-tcp-lent",
    about: "gc over plain TCP, sendAll and consume",
    calls: false
  },
  { name: "gc-psk-lent-batch", pair: "gc-psk-lent", about: "gc over TLS, sendAll and consume", calls: false },
  { name: "gc-ws-batch", pair: "gc-ws", about: "gc over plain WebSocket, sendAll", calls: false },
  { name: "gc-ws-send", pair: "gc-ws", about: "the same, one send per message", calls: true },
  {
    name: "moleculer",
    pair: "moleculer",
    about: "Moleculer's TCP transporter: events and actions",
    calls: true,
    rival: true
  },
  { name: "libp2p", pair: "libp2p", about: "js-libp2p: tcp, noise, yamux, one stream", calls: true, rival: true },
  { name: "effect-rpc", pair: "effect-rpc", about: "effect/rpc over a socket of node:net", calls: true, rival: true }
]

/** The subjects to measure. */
export const chosen = (context: RunContext, all = subjects): ReadonlyArray<Subject> =>
  chosenOf(all, context, ({ pair }) => pair.startsWith("gc-")).filter(({ rival }) => context.published || !rival)
