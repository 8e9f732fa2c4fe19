/** Sends values through every carrier. The two nodes are separate processes, because those in one process share their shapes. */
import { Child, node } from "@gc/harness/Child"
import { type Release, unpackReleased } from "@gc/harness/released"
import { mkdtempSync, rmSync } from "node:fs"
import { tmpdir } from "node:os"
import { join } from "node:path"
import type { Results } from "./verdicts.ts"

export interface Options {
  readonly firstSeed: number
  readonly pairs: number
  /** How many values each direction of a pair sends on each carrier. Default: all. */
  readonly maxValues?: number
  /** The releases of the two nodes. Default: this commit. */
  readonly caller?: Release | undefined
  readonly server?: Release | undefined
  readonly hasEqualSchemas?: boolean
}

/** The argument of `app.ts`. Only the caller gets the server's address. */
export interface Job extends Options {
  readonly database: string
  readonly skipped: ReadonlyArray<string>
  readonly address?: string
}

export const tryCarriers = async (options: Options): Promise<Results> => {
  const folder = mkdtempSync(join(tmpdir(), "gc-schemas-"))
  const children: Array<Child> = []
  // A persisted stream from a runner of 0.2.0 can hang.
  const skipped = options.server === undefined ? [] : ["persisted entity chunk"]
  const start = async (name: "caller" | "server", more?: Pick<Job, "address">): Promise<Child> => {
    const release = options[name]
    if (release !== undefined) await unpackReleased(release)
    const job: Job = { ...options, ...more, database: join(folder, "messages.sqlite"), skipped }
    const command = node(new URL("start.ts", import.meta.url), JSON.stringify(job))
    const child = new Child(command, { name, env: { RELEASE: release ?? "" } })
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
