import { expect, it } from "vitest"
import { simulate } from "./support/simulated.ts"

it("gives each read of a presence its own copy on every node, and leaves the publisher's object alone", async () => {
  const net = await simulate(["a", "b"])
  const presences = await net.run(Promise.all([net.nodes.a.presence("team"), net.nodes.b.presence("team")]))
  const given = { roles: ["editor"] }
  presences[0].publish("ada", given)
  await net.advance("1 second")
  given.roles.push("owner")
  for (const presence of presences) {
    const changed: Array<unknown> = []
    presence.on("change", (changes) => changed.push(...changes.map(({ value }) => value)))
    await net.advance(10)
    for (const value of [presence.entries[0]?.value, presence.get("ada")[0]?.value, changed[0]] as Array<
      typeof given
    >) {
      expect(value).toEqual({ roles: ["editor"] })
      value.roles.push("admin")
    }
    expect(presence.entries[0]?.value).toEqual({ roles: ["editor"] })
  }
})
