/** Sends the stream that the handler of an Effect app has returned. */
import * as AppValues from "@gc/core/unstable/AppValues"
import type { Served } from "@gc/core/unstable/Calls"
import * as ProcedureFormat from "@gc/core/unstable/ProcedureFormat"
import * as Effect from "effect/Effect"
import * as Stream from "effect/Stream"

/** Ends once the caller has confirmed the last item, so that all items arrive before the end or an error. */
export const sendItems = (
  call: Served,
  items: Stream.Stream<unknown, unknown>,
  codec: ProcedureFormat.Codec,
  maxMessageSize: number
): Effect.Effect<void, unknown> => {
  const parts = new ProcedureFormat.Parts(call, maxMessageSize)
  const confirmation = Effect.callback<void>((resume) => parts.awaitConfirmation(() => resume(Effect.void)))
  const drained: Effect.Effect<void> = Effect.suspend(() =>
    parts.isPending ? Effect.andThen(confirmation, drained) : Effect.void
  )
  const add = (json: string): Effect.Effect<void> => {
    if (!call.isOpen) return Effect.interrupt
    if (!parts.fits(json)) return Effect.flatMap(confirmation, () => add(json))
    parts.add(json)
    return parts.isFull ? confirmation : Effect.void
  }
  const send = (item: unknown): Effect.Effect<void> =>
    Effect.matchCauseEffect(
      Effect.map(codec.encode(item), (json) => ProcedureFormat.writeWithin(json ?? null, maxMessageSize)),
      {
        onSuccess: add,
        onFailure: (cause) => {
          AppValues.releaseStreams(item)
          return Effect.flatMap(drained, () => {
            call.stop("unsendable", ProcedureFormat.reasonOf(cause))
            return Effect.interrupt
          })
        }
      }
    )
  return Effect.flatMap(Effect.exit(Stream.runForEach(items, send)), (exit) => Effect.andThen(drained, exit))
}
