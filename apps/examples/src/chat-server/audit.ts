import { Channel } from "@gc/core"
import { Effect, Schema } from "effect"

export class Audit extends Channel.Service<Audit>()("app/Audit", { name: "audit", schema: Schema.String }) {}

export const AuditWriterLive = Audit.layerHandler(({ from, message }) => Effect.log(`${from}: ${message}`))
