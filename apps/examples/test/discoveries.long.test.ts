import { describe, it } from "@effect/vitest"
import { decode, encode } from "dns-packet"
import { freePort } from "@gc/harness/ports"
import type { Started } from "@gc/harness/start"
import * as Effect from "effect/Effect"
import { createSocket } from "node:dgram"
import { run } from "./support/run.ts"

const assertMeet = Effect.fnUntraced(function* (a: Started, b: Started) {
  yield* a.matched(/ b@127\.0\.0\.1 is up/)
  yield* b.matched(/ a@127\.0\.0\.1 is up/)
})

/** A DNS server with SRV records for these ports. */
const serveSrv = (name: string, ports: ReadonlyArray<number>) =>
  Effect.acquireRelease(
    Effect.callback<{ readonly address: string; readonly close: () => void }>((resume) => {
      const socket = createSocket("udp4").on("message", (bytes, client) => {
        const { id, questions } = decode(bytes)
        const target = `node.${name}`
        const answer = encode({
          type: "response",
          id: id ?? 0,
          questions: questions ?? [],
          answers: ports.map((port) => ({ type: "SRV", name, data: { port, target } })),
          additionals: [{ type: "A", name: target, data: "127.0.0.1" }]
        })
        socket.send(answer, client.port, client.address)
      })
      socket.bind(0, "127.0.0.1", () =>
        resume(Effect.succeed({ address: `127.0.0.1:${socket.address().port}`, close: () => socket.close() }))
      )
    }),
    ({ close }) => Effect.sync(close)
  )

describe("two nodes of the discovery examples", () => {
  it.live("find each other by DNS", () =>
    Effect.gen(function* () {
      const [first, second] = [yield* Effect.promise(freePort), yield* Effect.promise(freePort)]
      const domain = "_gc._tcp.web.example.org"
      const { address } = yield* serveSrv(domain, [first, second])
      const a = yield* run("dns", ["a", `${first}`, domain, address])
      const b = yield* run("dns", ["b", `${second}`, domain, address])
      yield* assertMeet(a, b)
    })
  )

  it.live("find each other by gossip", () =>
    Effect.gen(function* () {
      const group = `239.77.${(process.pid >> 8) & 255}.${process.pid & 255}`
      yield* assertMeet(yield* run("gossip", ["a", group]), yield* run("gossip", ["b", group]))
    })
  )

  it.live("find each other by epmd, which one of them serves", () =>
    Effect.gen(function* () {
      const port = { ERL_EPMD_PORT: `${yield* Effect.promise(freePort)}` }
      yield* assertMeet(yield* run("epmd", ["a"], port), yield* run("epmd", ["b"], port))
    })
  )
})
