import { assert, describe, it } from "@effect/vitest"
import { node } from "@gc/harness/Child"
import { folder, start } from "@gc/harness/start"
import * as Effect from "effect/Effect"
import { join } from "node:path"
import { fileURLToPath } from "node:url"
import { asFirst, firstOf, machine, requireMachines } from "@gc/harness/offline"
import { root } from "@gc/harness/markdown"

const program = (extension: string): string => join(root, `apps/examples/src/express/server.${extension}`)

/** A program that starts and queries two servers. */
const two = fileURLToPath(new URL("support/twoServers.mjs", import.meta.url))

describe("two Express servers", { concurrent: true }, () => {
  requireMachines()

  it.live.each(["mjs", "cjs"])("list both members, and exchange a message: server.%s", (extension) =>
    Effect.gen(function* () {
      const home = yield* folder
      const running = yield* start([...machine, ...node(two, program(extension))], {
        env: { HOME: home, PORT: "0" }
      })
      yield* running.matched(/^node-[0-9a-f]{8}@\S+: hello$/m)
      const { code, stderr, stdout } = yield* running.ended
      assert.match(stdout, /^heard by the other server$/m)
      assert.match(stdout, /^ended by SIGTERM,SIGINT$/m)
      assert.deepStrictEqual([code, stderr], [0, ""])
    })
  )

  it.live("exit with code 143 on SIGTERM when they run as PID 1, which has no default action for signals", () =>
    Effect.gen(function* () {
      const home = yield* folder
      const running = yield* start([...machine, ...asFirst, ...node(program("mjs"))], {
        env: { HOME: home, PORT: "0" }
      })
      yield* running.matched(/http:/)
      const first = firstOf(running.child.pid)
      assert(first !== undefined)
      process.kill(first, "SIGTERM")
      assert.strictEqual((yield* running.ended).code, 143)
    })
  )
})
