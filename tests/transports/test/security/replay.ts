/**
 * Recorded frames and whole connections, replayed to their sender or their receiver.
 */
import { assert, describe, it } from "@effect/vitest"
import * as Effect from "effect/Effect"
import * as net from "node:net"
import * as G from "./gch1.ts"
import { dialAs, acceptAs, party, reach, secrets, type Message, type Tamper } from "./handshakes.ts"
import { tap } from "./tap.ts"
import { startVictim, cluster, type Victim } from "./victim.ts"
import { bindingOf, plainTo, plainServer, secureServer, servingKey, type Wire } from "./wire.ts"
import { untilCounted, withOwnMetrics, apart } from "../support.ts"
import { serving } from "../peers.ts"
import { hasMode, type TransportUnderTest } from "../transportUnderTest.ts"

export const replays = (subject: TransportUnderTest): void => {
  const modes = ["plain", "psk"] as const

  /** Sends these bytes to a port. Returns the received bytes until the peer closes the connection. */
  const say = (port: number, bytes: Buffer): Promise<Buffer> =>
    new Promise((resolve) => {
      const received: Array<Buffer> = []
      const socket = net.connect({ host: "127.0.0.1", port }, () => socket.end(bytes))
      socket.on("error", () => {})
      socket.on("data", (chunk: Buffer) => received.push(chunk))
      socket.once("close", () => resolve(Buffer.concat(received)))
    })

  /** Returns the types of the frames in these bytes. */
  const typesIn = (stream: Buffer): ReadonlyArray<number> => {
    const types: Array<number> = []
    for (let at = 0; at + 5 <= stream.length; at += 4 + stream.readUInt32BE(at)) types.push(stream[at + 4]!)
    return types
  }

  /** Records a member that joins and leaves. Returns the bytes of both directions, from HELLO to LEAVE. */
  const recorded = Effect.fnUntraced(function* (victim: Victim, security: "plain" | "psk") {
    const tape = yield* tap(victim.port)
    yield* Effect.scoped(
      Effect.gen(function* () {
        const member = yield* startVictim(subject, { security, node: "member@127.0.0.1", peerExchange: false })
        yield* member.connect(tape.port, security)
        yield* victim.service.awaitMembers(2)
      })
    )
    yield* untilCounted("gc_events_total", 1, { node: victim.name, event: "events_Left" })
    assert.deepStrictEqual(
      victim.events.map(({ _tag, member }) => `${_tag} ${member.name}`),
      ["Up victim@127.0.0.1", "Up member@127.0.0.1", "Updated member@127.0.0.1", "Left member@127.0.0.1"]
    )
    return { up: tape.up(), down: tape.down() }
  })

  describe("a recorded connection", () => {
    for (const security of modes) {
      if (!hasMode(subject, security)) continue
      it.live(
        `is refused by the node that received it, without an Up or LEAVE of its member, in ${security} mode`,
        () =>
          withOwnMetrics(
            Effect.gen(function* () {
              const victim = yield* startVictim(subject, { security })
              const { up } = yield* recorded(victim, security)
              yield* victim.unchangedBy(
                Effect.promise(async () => {
                  for (const cut of [up.length, Math.floor(up.length / 2)]) {
                    const types = typesIn(subject.unwrapped(await say(victim.port, up.subarray(0, cut))))
                    assert.isFalse(types.some((type) => [4, 0x10].includes(type)))
                  }
                  if (security !== "plain") return
                  const wire = await plainTo(subject, victim.port)
                  wire.send(subject.unwrapped(up))
                  wire.end()
                  const received = await wire.rest()
                  assert.deepStrictEqual(received.slice(0, 1).map(G.typeOf), [2], "its HELLO is accepted")
                  assert.isFalse(received.some((frame) => [4, 0x10].includes(G.typeOf(frame) ?? 0)))
                })
              )
            })
          )
      )

      it.live(`is refused by a node that dials, in ${security} mode`, () =>
        withOwnMetrics(
          Effect.gen(function* () {
            const { down } = yield* apart(
              Effect.flatMap(startVictim(subject, { security }), (node) => recorded(node, security))
            )
            const onSocket = yield* serving(
              net.createServer(
                (socket) =>
                  void socket
                    .resume()
                    .on("error", () => {})
                    .write(down)
              )
            )
            const inStream = yield* plainServer(subject, (wire) => {
              wire.send(subject.unwrapped(down))
              void wire.rest()
            })
            const victim = yield* startVictim(subject, { security, node: "other@127.0.0.1" })
            for (const port of [onSocket, inStream]) {
              yield* victim.unchangedBy(Effect.flip(victim.connect(port, security)), 1)
            }
          })
        )
      )
    }
  })

  describe("a recorded frame", () => {
    for (const [mode, security] of modes.entries()) {
      if (!hasMode(subject, security)) continue
      it.live(`is refused in an otherwise valid handshake, in ${security} mode`, () =>
        withOwnMetrics(
          Effect.gen(function* () {
            const play = (node: Victim, tamper: Tamper, meta?: Buffer) =>
              Effect.promise(async () => {
                const wire = await reach(subject, node.port, security)
                const received = await dialAs(wire, party(wire, mode as 0 | 1), tamper, meta)
                wire.socket.destroy()
                await wire.closed
                return received.map(G.typeOf)
              })
            const old = new Map<Message, Buffer>()
            const noted: Tamper = (message, frame) => {
              old.set(message, Buffer.from(frame))
              return frame
            }
            const first = yield* apart(Effect.flatMap(startVictim(subject, { security }), (node) => play(node, noted)))
            assert.deepStrictEqual(first, [0x10], "the recorded handshake succeeded")
            const victim = yield* startVictim(subject, { security })
            const again = (...messages: ReadonlyArray<Message>) =>
              play(victim, (message, frame) => (messages.includes(message) ? old.get(message)! : frame))
            yield* victim.unchangedBy(
              Effect.gen(function* () {
                for (const messages of [
                  ["HELLO"],
                  ["AUTH"],
                  ["READY"],
                  ["HELLO", "AUTH"],
                  ["AUTH", "READY"]
                ] as const) {
                  assert.notInclude(yield* again(...messages), 0x10, messages.join())
                }
              })
            )
          })
        )
      )
    }
  })

  describe("a node's own frames", () => {
    for (const [mode, security] of modes.entries()) {
      if (!hasMode(subject, security)) continue
      it.live(`are refused when they are sent back, as a listener and as a dialer, in ${security} mode`, () =>
        withOwnMetrics(
          Effect.gen(function* () {
            const victim = yield* startVictim(subject, { security })
            const echo = (wire: Wire, retype: (type: number) => number) => {
              const next = async (): Promise<void> => {
                const frame = await wire.next()
                if (frame === undefined) return
                frame[4] = retype(frame[4]!)
                wire.send(frame)
                return next()
              }
              void next().then(() => wire.socket.destroy())
            }
            let retype = (type: number) => type
            const act = (wire: Wire) => echo(wire, (type) => retype(type))
            const port = yield* mode === 0
              ? plainServer(subject, act)
              : secureServer(subject, servingKey(secrets.psk), act)
            yield* victim.unchangedBy(
              Effect.gen(function* () {
                yield* Effect.flip(victim.connect(port, security))
                retype = (type) => type + 1
                yield* Effect.flip(victim.connect(port, security))
                yield* Effect.promise(async () => {
                  const wire = await reach(subject, victim.port, security)
                  const us = party(wire, mode as 0 | 1)
                  wire.send(G.helloOf(us))
                  const challenge = (await wire.next())!
                  wire.send(challenge)
                  const received = await wire.rest()
                  assert.isFalse(received.some((frame) => G.typeOf(frame) === 4))
                })
              }),
              2
            )
          })
        )
      )

      it.live(`are refused as another connection's AUTH or WELCOME, in ${security} mode`, () =>
        withOwnMetrics(
          Effect.gen(function* () {
            const victim = yield* startVictim(subject, { security })
            let answered: number | undefined
            // The node dials the attacker, which sends the node's AUTH to the node's own listener, and back as
            // WELCOME.
            const act = (wire: Wire) => {
              const turned = async () => {
                const hello = (await wire.next())!
                const target = await reach(subject, victim.port, security)
                target.send(hello)
                const challenge = (await target.next())!
                wire.send(challenge)
                const auth = await wire.next()
                if (auth === undefined) return
                if (mode === 1) assert.notDeepEqual(bindingOf(wire), bindingOf(target))
                target.send(auth)
                const answer = await target.next()
                answered = G.typeOf(answer)
                const back = Buffer.from(auth)
                back[4] = 4
                wire.send(back)
                await wire.rest()
                target.socket.destroy()
              }
              void turned().then(() => wire.socket.destroy())
            }
            const port = yield* mode === 0
              ? plainServer(subject, act)
              : secureServer(subject, servingKey(secrets.psk), act)
            yield* victim.unchangedBy(Effect.flip(victim.connect(port, security)), 1)
            // Without TLS there is no channel binding, so the node answers with a MAC that it dialed itself. In TLS
            // the bindings differ.
            assert.strictEqual(answered, mode === 0 ? 4 : 0x7f)
          })
        )
      )
    }

    it.live("fail with self_connect if a proxy connects the node to itself, in psk mode", () =>
      withOwnMetrics(
        Effect.gen(function* () {
          const victim = yield* startVictim(subject)
          const tape = yield* tap(victim.port)
          const error = yield* victim.unchangedBy(Effect.flip(victim.connect(tape.port, "psk")), 1)
          assert.strictEqual(error.reason, "self_connect")
          assert.isAbove(tape.up().length, 0)
          assert.strictEqual(victim.service.self.cluster, cluster)
        })
      )
    )
  })

  describe("an unchanged handshake", () => {
    it.live("is accepted, as a control for the refusals above", () =>
      withOwnMetrics(
        Effect.gen(function* () {
          const victim = yield* startVictim(subject, { security: "plain" })
          const ready: Array<number | undefined> = []
          const port = yield* plainServer(subject, (wire) => {
            void acceptAs(wire, party(wire, 0)).then(([frame]) => {
              ready.push(G.typeOf(frame))
              wire.socket.destroy()
            })
          })
          yield* Effect.exit(victim.connect(port))
          assert.deepStrictEqual(ready, [5])
        })
      )
    )
  })
}
