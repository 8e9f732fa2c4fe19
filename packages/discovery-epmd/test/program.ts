/**
 * A node that runs only this discovery, with the epmd at `ERL_EPMD_PORT`. It starts when it receives a line of input:
 *
 *     node program.ts <name, with or without a host> <port, or addresses> <timeout> <names of the nodes to find>…
 */
import * as Epmd from "@gc/discovery-epmd"
import type * as Duration from "effect/Duration"
import * as Effect from "effect/Effect"
import * as Fiber from "effect/Fiber"
import { contextOf, run } from "./context.ts"

const [name = "", port = "", timeout = "5 seconds", ...nodes] = process.argv.slice(2)

const program = Effect.scoped(
  Effect.gen(function* () {
    const source = yield* Epmd.make({ timeout: timeout as Duration.Input, ...(nodes.length > 0 && { nodes }) })
    const self = name.includes("@") ? name : `${name}@127.0.0.1`
    const lookups = yield* run(
      source,
      contextOf(self, port.includes("://") ? port.split(",") : [`tcp://127.0.0.1:${port}`])
    )
    let printed = 0
    return yield* Effect.forever(
      Effect.gen(function* () {
        for (; printed < lookups.length; printed++) {
          if (lookups[printed] !== lookups[printed - 1]) process.stdout.write(`lookup ${lookups[printed]}\n`)
        }
        yield* Effect.sleep("10 millis")
      })
    )
  })
)

process.stdin.once("data", () => {
  const fiber = Effect.runFork(program)
  process.once("SIGTERM", () => Effect.runFork(Fiber.interrupt(fiber)))
  process.stdin.destroy()
})
process.stdout.write("ready\n")
