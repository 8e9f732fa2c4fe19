/** The program of a node that is only a member. It needs little CPU, and finds the others through seeds. */
import * as Program from "@gc/core/Program"
import * as Static from "@gc/discovery-static"
import * as Effect from "effect/Effect"
import * as Layer from "effect/Layer"
import { NodeLive, takePart } from "./member.ts"
import { role } from "./self.ts"

const seeds = role.peers.slice(0, 3)

Program.run(
  Effect.andThen(takePart, Effect.never).pipe(
    Effect.scoped,
    Effect.provide(Layer.provide(NodeLive, Static.layer(seeds)))
  )
)
