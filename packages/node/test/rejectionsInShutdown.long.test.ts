import { Child, node, patience } from "@gc/harness/Child"
import { describe, expect, it } from "vitest"

const run = async (...args: ReadonlyArray<string>) => {
  const child = new Child(node(new URL("programs/rejectsInShutdown.mjs", import.meta.url), ...args))
  const { code, signal, stderr } = await child.endWithin(patience)
  return { status: code ?? signal, lines: child.lines, isRaised: stderr.includes("Error: the pool is exhausted") }
}

const logged = expect.stringMatching(/^unhandled rejection during the shutdown.*the pool is exhausted$/)
const reported = "reported: the pool is exhausted"

describe.concurrent("an unhandled rejection while a server closes", () => {
  it("is logged, lets the other work finish, and ends the process once the node has left", async () => {
    expect(await run()).toEqual({ status: 1, lines: [logged, "answered", "left"], isRaised: true })
  })

  it("isn't hidden by an exit that follows any call of leave()", async () => {
    expect(await run("handler")).toEqual({ status: 1, lines: [logged, "answered", "left"], isRaised: true })
  })

  it("reaches a reporter that only monitors uncaught errors", async () => {
    expect(await run("monitor")).toEqual({ status: 1, lines: [logged, "answered", "left", reported], isRaised: true })
  })

  it.each(["unhandledRejection", "uncaughtException"])("is left to an app that listens for %s", async (event) => {
    expect(await run(event)).toEqual({ status: "SIGTERM", lines: [reported, "answered", "left"], isRaised: false })
  })
})

it("an unhandled rejection still ends an Effect app that has closed a wrapper with a server", async () => {
  const child = new Child(node(new URL("programs/rejectsAfterWrapper.mjs", import.meta.url)))
  const { code, stderr } = await child.endWithin(patience)
  expect([code, stderr]).toEqual([1, expect.stringContaining("Error: the pool is exhausted")])
})
