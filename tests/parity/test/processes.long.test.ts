import { Child, node } from "@gc/harness/Child"
import { Effect } from "effect"
import { describe, expect, it, onTestFinished, vi } from "vitest"
import { same } from "./support/situations.ts"
import { cookie, start } from "./support/sockets.ts"

const run = async (api: string, env: Record<string, string>) => {
  const child = new Child(node(new URL("programs/app.mjs", import.meta.url), api), { name: api, env })
  onTestFinished(async () => void (await child.kill()))
  const address = await child.until("its address", () => /^listening at (\S+)\n/m.exec(child.stdout)?.[1])
  return { child, addresses: [address] }
}

/** Returns what a member sees when the app gets a signal. */
const eventAfter = async (api: string, signal: NodeJS.Signals) => {
  const { addresses, child } = await run(api, { GC_COOKIE: cookie })
  const watcher = await start("node", [{ addresses }])
  return watcher.on<string>({
    node: async (cluster) => {
      await cluster.awaitMembers(2)
      child.signal(signal)
      return new Promise<string>((resolve) =>
        cluster.on("left", () => resolve("left")).on("down", () => resolve("down"))
      )
    },
    effect: Effect.die("the watcher uses @gc/node")
  })
}

same("a process leaves the cluster on SIGTERM", "left", (api) => eventAfter(api, "SIGTERM"))

same("a process says goodbye when a framework makes it exit", "left", (api) => eventAfter(api, "SIGUSR2"))

describe.each(["tcp", "ws"] as const)("over %s, a script that waits for its server and exits", (transport) => {
  for (const method of ["send", "broadcast"]) {
    same(`delivers its last ${method}, and is seen to leave`, ["message", "left"], async (api) => {
      const server = await start("node", [], { transport })
      const seen: Array<string> = []
      await server.on({
        node: (cluster) => {
          cluster.bytes("jobs").on("message", () => seen.push("message"))
          for (const event of ["left", "down"] as const) cluster.on(event, () => seen.push(event))
        },
        effect: Effect.die("the server uses @gc/node")
      })
      const command = node(new URL("programs/script.mjs", import.meta.url), api, transport, method, ...server.addresses)
      const script = new Child(command, { name: api, env: { GC_COOKIE: cookie } })
      onTestFinished(async () => void (await script.kill()))
      await vi.waitUntil(() => seen.includes("left") || seen.includes("down"), 40_000)
      return seen
    })
  }
})

describe("a signal ends a process without an error", () => {
  const launch = (...args: ReadonlyArray<string>): Child => {
    const child = new Child(node(new URL("programs/signalled.mjs", import.meta.url), ...args), {
      env: { GC_COOKIE: cookie }
    })
    onTestFinished(async () => void (await child.kill()))
    return child
  }

  it.for([
    "publishes and broadcasts all the time",
    "is still joining",
    "is waiting for members",
    "subscribes and opens a presence too late"
  ])("if it %s", async (situation) => {
    const { signal, stderr } = await launch(situation).endWithin(60_000)
    expect([signal, stderr]).toEqual(["SIGINT", expect.not.stringContaining("Error")])
  })
})
