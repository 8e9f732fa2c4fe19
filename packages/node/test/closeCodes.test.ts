import { join } from "@gc/node"
import { once } from "node:events"
import type { AddressInfo } from "node:net"
import { describe, expect, it, onTestFinished } from "vitest"
import { WebSocket, WebSocketServer } from "ws"
import { freePort } from "@gc/harness/ports"

/** Starts a gateway that passes messages of at most 8 KiB on to a port, and returns its address. */
const gatewayTo = async (port: number): Promise<string> => {
  const gateway = new WebSocketServer({ host: "127.0.0.1", port: 0, maxPayload: 8_192 })
  gateway.on("connection", (near) => {
    const far = new WebSocket(`ws://127.0.0.1:${port}/gc`, near.protocol, { maxPayload: 8_192 })
    near.pause()
    far.on("open", () => near.resume())
    for (const [from, to] of [
      [near, far],
      [far, near]
    ] as const) {
      from.on("message", (data) => to.send(data))
      from.on("error", () => to.terminate()).on("close", () => to.terminate())
    }
  })
  onTestFinished(() => gateway.close())
  await once(gateway, "listening")
  return `ws://127.0.0.1:${(gateway.address() as AddressInfo).port}/gc`
}

const startBehindGateway = async (nodes: ReadonlyArray<string>) => {
  const port = await freePort()
  const advertise = await gatewayTo(port)
  const warnings: Array<string> = []
  const cluster = await join(
    {
      cluster: "gateway",
      cookie: `hex:${"5a".repeat(32)}`,
      security: "plain",
      transport: { ws: { host: "127.0.0.1", port, advertise } },
      discovery: { static: { nodes } }
    },
    { signals: false, log: ({ level, message }) => void (level === "warn" && warnings.push(message)) }
  )
  onTestFinished(() => cluster.leave())
  return { advertise, cluster, warnings }
}

describe("a gateway that closes links because a message is too large", () => {
  it("has its close code named in the error of the call, and in a warning", async () => {
    const server = await startBehindGateway([])
    server.cluster.serve("store", () => "stored")
    const { cluster, warnings } = await startBehindGateway([server.advertise])
    expect(await cluster.call("store", "small")).toBe("stored")
    await expect(cluster.call("store", "x".repeat(20_000), { timeout: "50 seconds" })).rejects.toThrow(
      "close code 1009"
    )
    expect(warnings).toContainEqual(expect.stringContaining("close code 1009"))
  })
})
