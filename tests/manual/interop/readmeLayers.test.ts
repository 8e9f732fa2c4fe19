/** Runs the README's program with each layer of its table on two machines, which are network namespaces. */
import { describe, it } from "@effect/vitest"
import { node } from "@gc/harness/Child"
import { makeMachines } from "@gc/harness/machines"
import { membersWith, readmeLayers } from "@gc/harness/markdown"
import { ip } from "@gc/harness/namespaces"
import { sized } from "@gc/harness/size"
import { Effect } from "effect"
import { copyFileSync } from "node:fs"
import { join } from "node:path"
import { saveProject } from "../test/support/project.ts"

const [first, second] = ["10.21.0.11", "10.21.0.12"]

const allPairs = readmeLayers.flatMap(([discovery]) =>
  ["Tcp", "Ws"].map((transport) => [discovery, transport] as const)
)

describe("the README's layers", () => {
  it.live.each(
    sized<ReadonlyArray<readonly [string, string]>>(readmeLayers, allPairs).map(([discovery, transport]) => ({
      discovery,
      transport
    }))
  )(
    "connect two machines that share the first one's cookie, with $discovery and $transport",
    ({ discovery, transport }) =>
      Effect.gen(function* () {
        const network = yield* makeMachines("10.21.0.1/24")
        yield* network.answer({ "web-1": [first], "web-2": [second], "web.internal": [first, second] })
        const run = Effect.fnUntraced(function* (address: string, cookie?: string) {
          const machine = yield* network.machine([`${address}/24`])
          ip("-n", machine.namespace, "route", "add", "default", "via", "10.21.0.1")
          const cwd = yield* saveProject({ "members.ts": membersWith(discovery, transport) })
          if (cookie !== undefined) copyFileSync(cookie, join(cwd, ".gc.cookie"))
          const app = yield* machine.start(node("members.ts"), { cwd, env: { HOME: cwd } })
          yield* app.matched(/^Up: /m)
          return { app, cookie: join(cwd, ".gc.cookie") }
        })
        const one = yield* run(first)
        const other = yield* run(second, one.cookie)
        yield* one.app.matched(new RegExp(`^Up: \\S+@${second}$`, "m"))
        yield* other.app.matched(new RegExp(`^Up: \\S+@${first}$`, "m"))
      })
  )
})
