import { expect, it } from "vitest"
import { simulate } from "./support/simulated.ts"

it("freezes the values of a presence on every node, and leaves the publisher's object alone", async () => {
  const net = await simulate(["a", "b"])
  const presences = await net.run(Promise.all([net.nodes.a.presence("team"), net.nodes.b.presence("team")]))
  const given = { roles: ["editor"] }
  presences[0].publish("ada", given)
  await net.advance("1 second")
  given.roles.push("owner")
  for (const { entries } of presences) {
    const value = entries[0]?.value as typeof given
    expect(() => value.roles.push("admin")).toThrow(TypeError)
    expect(value).toEqual({ roles: ["editor"] })
  }
})
