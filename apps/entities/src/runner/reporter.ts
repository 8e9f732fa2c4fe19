/** Sends the reports of a runner. */
import { now } from "@gc/harness/clock"
import { send } from "@gc/harness/work"
import * as Effect from "effect/Effect"
import type { Report } from "../messages.ts"

type WithoutTime<R> = R extends Report ? Omit<R, "at"> : never

export const tell = (fields: WithoutTime<Report>): void => send({ ...fields, at: now() })

/** `tell` as an effect. */
export const report = (fields: WithoutTime<Report>): Effect.Effect<void> => Effect.sync(() => tell(fields))
