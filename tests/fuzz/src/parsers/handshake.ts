/** Each of the five frames of a handshake, given to the side that waits for it. */
import type { Identity } from "@gc/core/protocol"
import * as fc from "fast-check"
import { ok } from "node:assert"
import { initiator, keys, responder, transcript } from "../internals.ts"
import { parser, refused } from "../parser.ts"
import { identities } from "./wire.ts"

const entry = { label: "a", keys: keys.deriveKeys(new Uint8Array(32).fill(7)) }
const config = { cluster: "shop", mode: 0, channelBinding: new Uint8Array(32), keyring: [entry] } as const
const nonce = new Uint8Array(32).fill(1)
const self: Identity = {
  name: "a@rosa",
  instance: "ab".repeat(16),
  generation: 1,
  attempt: 0,
  cluster: "shop",
  capabilities: 0n,
  addresses: []
}

const start = (identity: Identity) => initiator.start({ config, identity, nonce })
const hello = start(self)
const awaitingHello = responder.accept({ config, nonce })
const challenge = responder.receive(awaitingHello, hello.frame)
ok(challenge._tag === "Send")
const authOf = (identity: Identity) => {
  const step = initiator.receive(start(identity).state, challenge.frame)
  ok(step._tag === "Send")
  return step
}
const auth = authOf(self)
const authenticated = responder.receive(challenge.state, auth.frame)
ok(authenticated._tag === "Authenticated")
const welcomeOf = (identity: Identity) => responder.welcome(authenticated.state, { identity, decision: 0 })
const welcome = welcomeOf(self)
const welcomed = initiator.receive(auth.state, welcome.frame)
ok(welcomed._tag === "Welcomed")
const ready = initiator.ready(welcomed.state, { decision: 0 })

type Step = initiator.InitiatorStep | responder.ResponderStep

const resultOf = (step: Step) => (step._tag === "Failed" ? refused : "peer" in step ? step.peer.name : step._tag)

/** Gives the frame to a side as it is, and then with a right MAC, as a peer with the cookie would send it. */
const sealed =
  (receive: (frame: Uint8Array) => Step, key: Uint8Array, purpose: transcript.MacPurpose, hash: Uint8Array) =>
  (input: Buffer) => {
    const frame = input.length > 32 ? transcript.seal(key, purpose, hash, Buffer.from(input)) : undefined
    if (frame === undefined || !input.equals(frame)) {
      ok(["Failed", "Rejected"].includes(receive(input)._tag), "a frame with a wrong MAC was accepted")
    }
    return frame === undefined ? refused : resultOf(receive(frame))
  }

export const handshake = [
  parser({
    name: "handshake-hello",
    values: fc.constant(hello.frame),
    encode: (frame) => frame,
    decode: (input) => resultOf(responder.receive(awaitingHello, input)),
    expected: () => "Send"
  }),
  parser({
    name: "handshake-challenge",
    values: fc.constantFrom(challenge.frame, transcript.rejecting(2, "busy").reject as Uint8Array),
    encode: (frame) => frame,
    decode: (input) => resultOf(initiator.receive(hello.state, input)),
    expected: (frame) => (frame === challenge.frame ? "Send" : "Rejected")
  }),
  parser({
    name: "handshake-auth",
    values: identities,
    encode: (identity) => authOf(identity).frame,
    decode: sealed(
      (frame) => responder.receive(challenge.state, frame),
      entry.keys.initiator,
      "gch1 auth",
      challenge.state.th2
    ),
    expected: ({ name }) => name
  }),
  parser({
    name: "handshake-welcome",
    values: identities,
    encode: (identity) => welcomeOf(identity).frame,
    decode: sealed(
      (frame) => initiator.receive(auth.state, frame),
      entry.keys.responder,
      "gch1 welcome",
      (auth.state as initiator.AwaitingWelcome).th3
    ),
    expected: ({ name }) => name
  }),
  parser({
    name: "handshake-ready",
    values: fc.constant(ready.frame),
    encode: (frame) => frame,
    decode: sealed(
      (frame) => responder.receive(welcome.state, frame),
      entry.keys.ready,
      "gch1 ready",
      welcomed.state.th4
    ),
    expected: () => self.name
  })
]
