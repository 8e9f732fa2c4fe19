/** The program of a node that only uses a channel and topics. It needs little CPU, and finds the others through seeds. */
import * as Program from "@gc/core/Program"
import * as Static from "@gc/discovery-static"
import * as Effect from "effect/Effect"
import * as Layer from "effect/Layer"
import { NodeLive, takePart } from "./member.ts"
import { role } from "./self.ts"
import { useTopics } from "./topics.ts"

Program.run(
  Effect.all([takePart, useTopics, Effect.never]).pipe(
    Effect.scoped,
    Effect.provide(Layer.provide(NodeLive, Static.layer(role.peers)))
  )
)
