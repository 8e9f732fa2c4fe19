import { Effect, type Fiber, Option, Scheduler } from "effect"
import { Duplex } from "node:stream"
import { setImmediate as turn } from "node:timers/promises"
import { describe, expect, it } from "vitest"
import { Wire } from "../../../src/sockets/internal/wire.ts"

const remote = { transport: "test", text: "test://", host: Option.none() }

/** A wire whose socket never finishes a write. */
const open = () => {
  const socket = new Duplex({ read: () => {}, write: () => {} })
  const wire = new Wire(socket, remote, { _tag: "Plain" }, 1, false)
  wire.open()
  return { socket, wire }
}

/** Runs an effect after `before` other operations, so that its fiber yields at a different point of it each time. */
const yielding = (before: number, effect: Effect.Effect<unknown, unknown>) => {
  const padded = Array.from({ length: before }).reduce((rest) => Effect.suspend(() => rest), effect)
  return Effect.runFork(Effect.provideService(padded, Scheduler.MaxOpsBeforeYield, 12))
}

const points = Array.from({ length: 14 }, (_, index) => index)

const hasEnded = async (fiber: Fiber.Fiber<unknown, unknown>): Promise<boolean> => {
  for (let turns = 0; turns < 10; turns++) await turn()
  return fiber.pollUnsafe() !== undefined
}

describe("a fiber that yields between its check and its wait", () => {
  it.each(points)("receives a frame that arrives meanwhile, after %i operations", async (before) => {
    const { socket, wire } = open()
    const fiber = yielding(before, wire.connection.receive)
    socket.emit("data", Buffer.of(0, 0, 0, 1, 7))
    expect(await hasEnded(fiber)).toBe(true)
  })

  it.each(points)("ends a send whose connection closes meanwhile, after %i operations", async (before) => {
    const { socket, wire } = open()
    Effect.runSync(wire.connection.send([new Uint8Array(100)]))
    const fiber = yielding(before, wire.connection.send([new Uint8Array(100)]))
    socket.emit("end")
    expect(await hasEnded(fiber)).toBe(true)
  })
})

it("a wire closes if its socket has emitted close without setting closed, as a TLS socket can", async () => {
  const { socket, wire } = open()
  socket.emit("close")
  expect(await hasEnded(Effect.runFork(wire.close))).toBe(true)
})
