import { Child, node } from "@gc/harness/Child"
import { expect, it, onTestFinished } from "vitest"

const warning = "cannot run handlers outside every AsyncLocalStorage"

const outputOf = async (flags: ReadonlyArray<string>, ...args: ReadonlyArray<string>): Promise<string> => {
  const command = node(new URL("programs/loadedInRequest.mjs", import.meta.url), ...args).toSpliced(1, 0, ...flags)
  const child = new Child(command, { name: "app" })
  onTestFinished(async () => void (await child.kill()))
  await child.said("the handlers see")
  return child.stdout
}

/** Selects the implementation of `AsyncLocalStorage` that isn't the default. */
const otherStorage = "--no-async-context-frame"

it.for([[[]], [[otherStorage]]] as const)(
  "a handler sees neither the context in which gc was loaded nor that of an earlier call, with the flags %j",
  async ([flags]) => {
    const output = await outputOf(flags)
    expect(output).toContain("the handlers see none and none.")
    expect(output).not.toContain(warning)
  }
)

it.for([[[]], [[otherStorage]]] as const)(
  "handlers are also isolated if nothing can inherit from a resource, with the flags %j",
  async ([flags]) => {
    const output = await outputOf(flags, "private")
    expect(output).toContain("the handlers see none and none.")
    expect(output).not.toContain(warning)
  }
)

it.for(["renamed", "throwing"])(
  "gc warns if it can't isolate handlers, because a private part is %s",
  async (change) => {
    const output = await outputOf([], change)
    expect(output).toContain("the handlers see the first request")
    expect(output).toContain(warning)
  }
)
