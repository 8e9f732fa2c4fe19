import { Child, node } from "@gc/harness/Child"
import { releasesWithoutPresence, unpackReleased } from "@gc/harness/released"
import { once } from "node:events"
import { describe, expect, it, onTestFinished } from "vitest"
import { joinPair, settings } from "./support/nodes.ts"

describe("a presence in a cluster with nodes of all releases", () => {
  it("works between the new nodes, and sends nothing to the released ones", async () => {
    await Promise.all(releasesWithoutPresence.map(unpackReleased))
    const { a, b } = await joinPair()
    const entry = a.presence("online").publish("ada", 1)
    const released = releasesWithoutPresence.map((release) => {
      const seeds = [a, b].flatMap(({ self }) => self.addresses)
      const program = new URL("programs/released.mjs", import.meta.url)
      const child = new Child(node(program, release, settings("a").cookie as string, ...seeds), { name: release })
      onTestFinished(async () => void (await child.kill()))
      return child
    })
    for (const child of released) {
      await child.said(`Up ${a.self.name} presence.online.`)
      await child.said(`Up ${b.self.name} .`)
    }
    await Promise.all([a, b].map((each) => each.awaitMembers(2 + released.length)))

    const online = b.presence("online")
    await online.synced()
    expect(online.entries).toEqual([{ node: a.self.name, key: "ada", value: 1 }])
    entry.update(2)
    await expect.poll(() => online.get("ada")[0]?.value, { timeout: 60_000 }).toBe(2)

    // Once the echo is back, the old node has received and printed everything that a sent before
    // it.
    const echo = a.channel("echo")
    for (const child of released) {
      await Promise.all([once(echo, "message"), echo.send(`r${child.name}@127.0.0.1`, "hello")])
    }
    await a.presence("online").close()
    for (const child of released) {
      await child.said(`Updated ${b.self.name} presence.online.`)
      await child.said(`Updated ${a.self.name} .`)
      expect(child.stdout).not.toContain("received a message")
    }
  })
})
