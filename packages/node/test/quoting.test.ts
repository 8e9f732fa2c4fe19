import { describe, expect, it } from "vitest"
import { simulate } from "./support/simulated.ts"

const messageOf = async (operation: () => unknown): Promise<string> =>
  (async () => operation())().then(
    () => "it has succeeded",
    (error: Error) => error.message
  )

describe("an error", () => {
  it("quotes only the start of a long name", async () => {
    const { a } = (await simulate(["a"])).nodes
    const message = await messageOf(() => a.call("x".repeat(10_000_000)))
    expect(message).toMatch(/ is "x{200}…": expected /)
  })

  it("escapes the characters in a name that could rewrite a terminal", async () => {
    const net = await simulate(["a"])
    const { a } = net.nodes
    const name = "\n\u001b\u009b\u202e"
    const operations = [
      () => a.call("work", 1, { node: name }),
      () => a.call(name),
      () => a.channel("news").send(name, 1),
      () => a.topics(name),
      () => a.presence(name),
      async () => (await a.presence("users")).publish(name, "x".repeat(5_000)),
      () => a.leader(name),
      () => a.annotate(name, "x")
    ]
    for (const operation of operations) {
      const message = await net.run(messageOf(operation))
      expect(message).toContain(String.raw`\u001b\u009b\u202e`)
      for (const character of name) expect(message).not.toContain(character)
    }
  })

  it("names the header that isn't a string", async () => {
    const { a } = (await simulate(["a"])).nodes
    const headers = { tenant: "acme", attempt: 2 as never }
    expect(await messageOf(() => a.call("work", 1, { headers }))).toContain('the header "attempt" is of type number')
  })
})
