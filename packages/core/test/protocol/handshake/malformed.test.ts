import crypto from "node:crypto"
import { syncBuiltinESMExports } from "node:module"
import { describe, expect, it } from "vitest"
import { codes } from "../../../src/protocol/handshake/decisions.ts"
import { decodeHelloVersions } from "../../../src/protocol/handshake/handshakeFrames.ts"
import * as Initiator from "../../../src/protocol/handshake/initiator.ts"
import { deriveRoot } from "../../../src/protocol/handshake/keys.ts"
import * as Responder from "../../../src/protocol/handshake/responder.ts"
import { isSealed, seal } from "../../../src/protocol/handshake/transcript.ts"
import { frameType } from "../../../src/protocol/wire/frames.ts"
import { padded } from "../../../src/protocol/wire/identity.ts"
import { alice, bytes32, config, runPair } from "./handshakePair.ts"

const entry = config.keyring[0]!
const { keys } = entry
const transcript = bytes32("a transcript")

/** A frame that has only its type and room for a MAC. */
const bare = (type: number) => Uint8Array.of(type, ...new Uint8Array(32))

describe("a handshake frame with a correct MAC but no fields", () => {
  it("is refused as malformed if it is AUTH", () => {
    const frame = seal(keys.initiator, "gch1 auth", transcript, bare(frameType.auth))
    const step = Responder.receive({ _tag: "AwaitingAuth", entry, th2: transcript }, frame)
    expect(step).toMatchObject({ code: codes.malformed })
  })

  it("is refused as malformed if it is WELCOME", () => {
    const frame = seal(keys.responder, "gch1 welcome", transcript, bare(frameType.welcome))
    const step = Initiator.receive({ _tag: "AwaitingWelcome", keys, th3: transcript }, frame)
    expect(step).toMatchObject({ _tag: "Failed", code: codes.malformed })
  })

  it("is refused as malformed if it is READY", () => {
    const frame = seal(keys.ready, "gch1 ready", transcript, bare(frameType.ready))
    const step = Responder.receive({ _tag: "AwaitingReady", entry, th4: transcript, peer: alice }, frame)
    expect(step).toMatchObject({ _tag: "Failed", code: codes.malformed })
  })
})

describe("the HELLO frame of a handshake", () => {
  it("is refused if it ends before its versions", () => {
    expect(decodeHelloVersions(Uint8Array.of(frameType.hello, 0x47)).ok).toBe(false)
  })
})

describe("the WELCOME frame of a handshake", () => {
  it("is padded to full packet size only if the dialer's AUTH frame is", () => {
    const sizes = (dialer: typeof alice) => {
      const { frames } = runPair({ dialer })
      return [frames.get("AUTH")!.length, frames.get("WELCOME")!.length].map((size) => size > 3_000 && size < 3_100)
    }
    expect([sizes(alice), sizes(padded(alice))]).toEqual([
      [false, false],
      [true, true]
    ])
  })
})

describe("deriving a key from a passphrase", () => {
  it("fails with the error of scrypt", async () => {
    const { scrypt } = crypto
    const error = new Error("out of memory")
    crypto.scrypt = (...given: ReadonlyArray<unknown>) => (given.at(-1) as (error: Error) => void)(error)
    syncBuiltinESMExports()
    try {
      expect(await deriveRoot({ _tag: "Passphrase", text: "x".repeat(16) }, "orders").catch((cause) => cause)).toBe(
        error
      )
    } finally {
      crypto.scrypt = scrypt
      syncBuiltinESMExports()
    }
  })
})

describe("a frame that is only a MAC", () => {
  it("fails verification, because it has no type byte", () => {
    const frame = seal(keys.initiator, "gch1 auth", transcript, new Uint8Array(32))
    expect(isSealed(keys.initiator, "gch1 auth", transcript, frame)).toBe(false)
  })
})
