import * as Client from "@gc/discovery-epmd/unstable/Client"
import { node } from "@gc/harness/Child"
import * as Ports from "@gc/harness/ports"
import { start } from "@gc/harness/start"
import * as Effect from "effect/Effect"

/** A port that nothing listens on. */
export const freePort = Effect.promise(Ports.freePort)

/** Returns the sorted names at the epmd on this port of 127.0.0.1, or `none` if it does not respond. */
export const namesAt = (port: number): Effect.Effect<string> =>
  Client.names("127.0.0.1", { port }).pipe(
    Effect.map((lines) =>
      lines
        .map(({ name }) => name)
        .toSorted()
        .join(" ")
    ),
    Effect.orElseSucceed(() => "none")
  )

const program = new URL("program.ts", import.meta.url)

/** Starts the process of a node, which runs when it receives a line of input. It is killed when the scope closes. */
export const startNode = Effect.fnUntraced(function* (
  name: string,
  epmdPort: number,
  port: number,
  timeout = "5 seconds"
) {
  const env = { ERL_EPMD_PORT: String(epmdPort) }
  const started = yield* start(node(program, name, String(port), timeout), { env, name })
  yield* started.said("ready")
  return started.child
})
