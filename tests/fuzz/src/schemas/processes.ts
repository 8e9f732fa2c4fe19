/** Sends values through every carrier. The two nodes are separate processes, because those in one process share their shapes. */
import { Child, node } from "@gc/harness/Child"
import { unpackReleased } from "@gc/harness/lastRelease"
import { mkdtempSync, rmSync } from "node:fs"
import { tmpdir } from "node:os"
import { join } from "node:path"
import type { Results } from "./verdicts.ts"

export interface Options {
  readonly firstSeed: number
  readonly pairs: number
  /** How many values each direction of a pair sends on each carrier. Default: all. */
  readonly maxValues?: number
  /** The node that runs the last release. Default: both run this commit. */
  readonly released?: "caller" | "server"
}

/** The argument of `app.ts`. Only the caller gets the server's address. */
export interface Job extends Options {
  readonly database: string
  readonly address?: string
}

export const tryCarriers = async (options: Options): Promise<Results> => {
  const folder = mkdtempSync(join(tmpdir(), "gc-schemas-"))
  const children: Array<Child> = []
  const start = async (name: "caller" | "server", more?: Pick<Job, "address">): Promise<Child> => {
    const isReleased = options.released === name
    if (isReleased) await unpackReleased()
    const job: Job = { ...options, ...more, database: join(folder, "messages.sqlite") }
    const command = node(new URL("start.ts", import.meta.url), JSON.stringify(job))
    const child = new Child(command, { name, env: { RELEASED: isReleased ? "1" : "" } })
    children.push(child)
    return child
  }
  try {
    const [, address = ""] = await (await start("server")).matched(/^at (.*)\n/m)
    const caller = await start("caller", { address })
    return JSON.parse(await caller.until("it had results", () => /^results (.*)\n/m.exec(caller.stdout)?.[1], 900_000))
  } finally {
    await Promise.all(children.map((child) => child.kill()))
    rmSync(folder, { recursive: true, force: true })
  }
}
