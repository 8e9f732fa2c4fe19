import type * as Address from "@gc/core/Address"
import { delayedPort } from "@gc/harness/delay"
import * as Effect from "effect/Effect"
import type * as Scope from "effect/Scope"
import { Worker } from "node:worker_threads"
import { addressAt, type TransportUnderTest } from "./transportUnderTest.ts"

/** A flood of connections to a port. Each socket reconnects as soon as it is dropped. */
export interface Flood {
  readonly port: number
  readonly sockets: number
  /** The source addresses, which take turns. */
  readonly from: ReadonlyArray<string>
  /** The bytes that each socket sends when it is connected. */
  readonly opening: Uint8Array
}

const attacker = `
  const { workerData: { port, sockets, from, opening, counter } } = require("node:worker_threads")
  const net = require("node:net")
  const connections = new Int32Array(counter)
  const open = (localAddress) => {
    const socket = net.connect({ host: "127.0.0.1", port, localAddress }, () => {
      Atomics.add(connections, 0, 1)
      socket.write(opening)
    })
    socket.on("error", () => {})
    socket.resume()
    socket.on("close", () => setImmediate(open, localAddress))
  }
  for (let number = 0; number < sockets; number++) open(from[number % from.length])
`

/**
 * Floods a port from a worker thread until the scope closes. Returns the function that reads the number of connections
 * so far.
 */
export const flood = ({ from, opening, port, sockets }: Flood): Effect.Effect<() => number, never, Scope.Scope> =>
  Effect.map(
    Effect.acquireRelease(
      Effect.sync(() => {
        const counter = new SharedArrayBuffer(4)
        const workerData = { port, sockets, from, opening, counter }
        return { counter, worker: new Worker(attacker, { eval: true, workerData }) }
      }),
      ({ worker }) => Effect.promise(() => worker.terminate())
    ),
    ({ counter }) =>
      () =>
        Atomics.load(new Int32Array(counter), 0)
  )

/** Starts a TCP proxy that delays each direction by `millis`. Connections arrive from 127.0.0.1. */
export const farAway = (
  subject: TransportUnderTest,
  port: number,
  millis: number
): Effect.Effect<Address.Address, never, Scope.Scope> =>
  Effect.map(delayedPort(port, millis), (proxy) => addressAt(subject, proxy))
