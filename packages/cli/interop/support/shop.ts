/** A cluster with the README's settings, which are generated names and epmd, and the tools that look at it. */
import { Daemon } from "@gc/discovery-epmd"
import { Child, node } from "@gc/harness/Child"
import { releasedFolder } from "@gc/harness/lastRelease"
import { freePort } from "@gc/harness/ports"
import * as Effect from "effect/Effect"
import * as Exit from "effect/Exit"
import * as Scope from "effect/Scope"
import { fileURLToPath, pathToFileURL } from "node:url"
import { Place } from "../../test/support/program.ts"

/** What a node does. The names are those of its jobs, its registry and so on. */
interface Work {
  readonly appVersion?: string
  readonly job?: string
  /** Whether it withdraws from its job at SIGTERM, and only exits a second later. */
  readonly drains?: boolean
  readonly failingJob?: string
  /** A job that runs until it fails at SIGUSR2. */
  readonly stuckJob?: string
  readonly failingSchedule?: string
  /** A schedule whose first run succeeds at SIGUSR2. */
  readonly schedule?: string
  /** Whether it keeps calling a key with a timeout of 3 seconds. Either way, it holds that key after SIGUSR2, and answers in a second. */
  readonly lamps?: "calls" | "waits"
  readonly presences?: ReadonlyArray<string>
  /** A registry in which it keeps calling a key that nobody holds. */
  readonly registry?: string
  readonly holds?: string
  /** A cache that it keeps reading, and whose lookups fail after SIGUSR2. */
  readonly cache?: string
}

type Release = "this" | "last"

const sourceOf = (release: Release, path: string): URL =>
  pathToFileURL(
    `${release === "last" ? releasedFolder : fileURLToPath(new URL("../../../..", import.meta.url))}/packages/${path}`
  )

export const makeShop = async () => {
  const [place, port, scope] = [await Place.make(), await freePort(), Scope.makeUnsafe()]
  await Effect.runPromise(Scope.provide(Daemon.serve({ host: "127.0.0.1", port }), scope))
  place.write("gc.json", {
    cluster: "shop",
    cookie: `hex:${"5a".repeat(32)}`,
    // On a busy machine, the default detector would suspect sound nodes.
    detector: "wan",
    transport: { tcp: { host: "127.0.0.1", port: 0 } },
    discovery: { epmd: {} }
  })
  const env = { HOME: place.home, ERL_EPMD_PORT: String(port) }
  const children: Array<Child> = []
  const spawn = (program: URL, ...args: ReadonlyArray<string>): Child => {
    const child = new Child(node(program, ...args), { cwd: place.folder, env })
    children.push(child)
    return child
  }
  return {
    start: async (work: Work = {}, release: Release = "this") => {
      const library = sourceOf(release, "node/src/index.ts").href
      const child = spawn(new URL("./app.mjs", import.meta.url), JSON.stringify({ library, ...work }))
      const [, name = ""] = await child.matched(/joined as (\S+)/)
      const metrics = (): Promise<string> => {
        const { length } = child.lines.filter((line) => line.startsWith("["))
        child.signal("SIGWINCH")
        return child.until("its metrics", () => child.lines.filter((line) => /^\[.*\]$/.test(line))[length])
      }
      return { child, name, metrics }
    },
    /** Starts `gcluster ui`, and returns the address of the page. */
    ui: async (release: Release = "this"): Promise<string> => {
      const [, url = ""] = await spawn(sourceOf(release, "cli/src/bin.ts"), "ui", "--json").matched(/"url":"([^"]+)"/)
      return url
    },
    /** Returns what a command prints. */
    gcluster: async (command: string): Promise<string> => (await place.run([command], env)).stdout,
    close: async (): Promise<void> => {
      await Promise.all(children.map((child) => child.kill()))
      await place.close()
      await Effect.runPromise(Scope.close(scope, Exit.void))
    }
  }
}

export type Shop = Awaited<ReturnType<typeof makeShop>>
