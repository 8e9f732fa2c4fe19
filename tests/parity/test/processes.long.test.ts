import { Cluster } from "@gc/core"
import { Child, node } from "@gc/harness/Child"
import { unpackReleased } from "@gc/harness/released"
import { Effect } from "effect"
import { mkdtempSync, rmSync } from "node:fs"
import { tmpdir } from "node:os"
import { join } from "node:path"
import { afterEach, describe, expect, it, onTestFinished, vi } from "vitest"
import { logged, same } from "./support/situations.ts"
import { cookie, memberCount, start } from "./support/sockets.ts"

afterEach(() => void vi.unstubAllEnvs())

const run = async (api: string, env: Record<string, string>, seeds: ReadonlyArray<string> = []) => {
  const child = new Child(node(new URL("programs/app.mjs", import.meta.url), api, ...seeds), { name: api, env })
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

describe("an upgrade of an Effect app that sets GC_COOKIE, which 0.1.0 ignores", () => {
  it("keeps one cluster, whichever of the two versions dials", async () => {
    await unpackReleased("0.1.0")
    const env = { HOME: mkdtempSync(join(tmpdir(), "gc-parity-")), GC_COOKIE: cookie }
    onTestFinished(() => rmSync(env.HOME, { recursive: true }))
    for (const [name, value] of Object.entries(env)) vi.stubEnv(name, value)
    const first = await run("0.1.0", env)
    const upgraded = await start("effect", [first], { options: {} })
    const awaitMembers = (count: number) =>
      upgraded.on({ node: () => {}, effect: Cluster.Cluster.use((cluster) => cluster.awaitMembers(count)) })
    await awaitMembers(2)
    expect(upgraded.logs).toEqual(logged(/^GC_COOKIE and .* contain different cookies/))
    // Without the first node, nobody can introduce the next one, so that has to get through with its own dial.
    await first.child.stop()
    await expect.poll(() => upgraded.on(memberCount)).toBe(1)
    await run("0.1.0", env, upgraded.addresses)
    await awaitMembers(2)
  })
})
