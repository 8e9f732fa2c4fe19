import * as Effect from "effect/Effect"
import type { Scenario } from "../scenarios/scenario.ts"

export const nemesis: Scenario = {
  name: "nemesis",
  about:
    "random faults in 20 nodes, two of them on Bun, and in one of the last release; only if named, with PostgreSQL and dnsmasq",
  nodes: 20,
  namespaces: true,
  // A dynamic import, so that the other scenarios do not load socket.io and the client of PostgreSQL.
  run: (context) =>
    Effect.flatMap(
      Effect.promise(() => import("./nemesis.ts")),
      ({ runNemesis }) => runNemesis(context)
    )
}
