/** The program of the node that runs the last release. It does what a plain node does, and also uses calls and presence. */
import * as Program from "@gc/core/Program"
import * as Static from "@gc/discovery-static"
import { make } from "@gc/node/effect"
import * as Effect from "effect/Effect"
import * as Layer from "effect/Layer"
import { NodeLive, takePart } from "./member.ts"
import { role } from "./self.ts"
import { call, publish } from "./services.ts"
import { useTopics } from "./topics.ts"

const program = Effect.gen(function* () {
  yield* takePart
  yield* useTopics
  const cluster = yield* make
  yield* call(cluster)
  yield* publish(cluster)
  return yield* Effect.never
})

Program.run(Effect.provide(Effect.scoped(program), Layer.provide(NodeLive, Static.layer(role.peers))))
