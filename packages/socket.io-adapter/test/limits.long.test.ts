import { testCluster } from "@gc/node/testing"
import { createAdapter } from "@gc/socket.io-adapter"
import { Server } from "socket.io"
import { describe, expect, it, onTestFinished } from "vitest"
import { collectWarnings, log } from "./support/warnings.ts"

/** Starts three servers without clients on a simulated network, and records what `b` and `c` receive from `a`. */
const simulate = async () => {
  const net = await testCluster(["a", "b", "c"], { log })
  onTestFinished(() => net.close())
  const serve = (host: "a" | "b" | "c") => {
    const io = new Server({ adapter: createAdapter(net.nodes[host]) })
    onTestFinished(() => io.of("/").adapter.close())
    const heard: Array<unknown> = []
    io.on("news", (first: unknown) => heard.push(first))
    return { io, heard }
  }
  const [{ io }, { heard: atB }, { heard: atC }] = [serve("a"), serve("b"), serve("c")]
  await net.advance("1 second")
  return { atB, atC, io, net }
}

describe("the adapter", () => {
  it("sends nothing when a member changes metadata that doesn't concern socket.io", async () => {
    const { net } = await simulate()
    let received = 0
    net.nodes.b.bytes("socket.io").on("message", () => received++)
    await net.nodes.b.annotate("zone", "north")
    await net.advance("1 second")
    expect(received).toBe(0)
  })

  it("throws if the server enables connectionStateRecovery", async () => {
    const adapter = createAdapter((await simulate()).net.nodes.a, { channel: "other" })
    expect(() => new Server({ adapter, connectionStateRecovery: {} })).toThrow(
      "does not support connectionStateRecovery"
    )
  })

  it("throws if an event contains a Blob", async () => {
    const { io } = await simulate()
    expect(() => io.emit("news", new Blob(["a"]))).toThrow("cannot send a Blob")
  })

  it("throws if a value is nested more than 3,000 levels deep", async () => {
    const { io } = await simulate()
    const deep: unknown = JSON.parse("[".repeat(3_001) + "]".repeat(3_001))
    expect(() => io.serverSideEmit("news", deep)).toThrow("more than 3000 levels deep")
  })
})

describe("a member that announces socket.io but sends no heartbeat", () => {
  it("counts as a server", async () => {
    const net = await testCluster(["a", "b"])
    onTestFinished(() => net.close())
    const { adapter } = new Server({ adapter: createAdapter(net.nodes.a) }).of("/")
    onTestFinished(() => adapter.close())
    await net.nodes.b.annotate("socket.io", "1")
    await net.advance("1 second")
    expect(await adapter.serverCount()).toBe(2)
  })
})

describe("a paused server", () => {
  it("receives what was sent before it was declared down, and misses the rest", async () => {
    const { atB, io, net } = await simulate()
    net.freeze("b")
    for (const text of ["alive", "suspected", "down"]) {
      io.serverSideEmit("news", text)
      await net.advance("4 seconds")
    }
    net.resume("b")
    await net.advance("10 seconds")
    io.serverSideEmit("news", "back")
    await net.advance("1 second")
    expect(atB).toEqual(["alive", "suspected", "back"])
  })

  it("delays no other server, and misses messages once 64 MiB are waiting for it", async () => {
    const { atB, atC, io, net } = await simulate()
    const warnings = collectWarnings()
    const [numbers, bytes] = [[0, 1, 2, 3, 4, 5, 6, 7], Buffer.alloc(12 * 2 ** 20)]
    net.freeze("b")
    for (const number of numbers) {
      io.serverSideEmit("news", number, bytes)
      await net.advance(10)
    }
    expect(atC).toEqual(numbers)
    net.resume("b")
    await net.advance("1 second")
    expect(atB).toEqual(numbers.slice(0, 6))
    expect(warnings.join()).toContain("dropped messages for node@b, because 64 MiB are already waiting")
  })
})
