/** What the programs check with. They also run in a project that only has the packed packages, so they can't use the harness. */
import { setTimeout } from "node:timers/promises"

/** The time for anything that has to happen, in milliseconds. It only guards against hangs, so it allows for a very busy machine. */
const patience = 60_000

/** Waits until a condition holds, and throws if it never does. */
export const until = async (what: string, holds: () => unknown): Promise<void> => {
  const deadline = Date.now() + patience
  while (!(await holds())) {
    if (Date.now() > deadline) throw new Error(`timed out waiting for ${what}`)
    await setTimeout(10)
  }
}

/** Prints the only output of a program that has passed. */
export const reportSuccess = (): void => void process.stdout.write("compat ok\n")
