/** Runs the `start` and the `stop` of a plain app for the engine of a registry. */
import * as AppValues from "@gc/core/unstable/AppValues"
import * as ProcedureFormat from "@gc/core/unstable/ProcedureFormat"
import { withoutContext } from "@gc/core/unstable/Safeguards"
import { type Accept, isStarted, type Start, startedText } from "@gc/registry/unstable/Engine"
import * as Cause from "effect/Cause"
import { GcError } from "../../GcError.ts"
import type { KeyContext, Started } from "../../Registry.ts"
import { isAbort } from "../calls/outcomes.ts"
import { encodeError, forCaller } from "../calls/remoteError.ts"

export type AppStart = (key: string, context: KeyContext) => Started | PromiseLike<Started>

interface Parts {
  readonly registry: string
  readonly maxMessageSize: number
  readonly acceptWith: (handler: Started["handle"]) => Accept
  readonly onError: (error: unknown) => void
}

export const startWith =
  ({ acceptWith, maxMessageSize, onError, registry }: Parts, start: AppStart): Start =>
  (key, events) => {
    const controller = new AbortController()
    let started: Started | undefined
    const runStart = async (): Promise<void> => {
      const own = await start(key, { signal: controller.signal, close: () => events.close() })
      if (!isStarted(own)) throw new GcError("OptionInvalid", startedText(registry))
      started = own
      events.onStarted(acceptWith((input, context) => own.handle(input, context)))
    }
    const onStartError = (error: unknown): void => {
      AppValues.muteStreams(error)
      // A start that stops because its signal has aborted has not failed.
      if (controller.signal.aborted && isAbort(error)) return
      const body = encodeError(forCaller(error), maxMessageSize - ProcedureFormat.answerOverhead)
      events.onStartFailed((call) => {
        call.outcome = "failed"
        call.answer(ProcedureFormat.outcome.error, body)
      })
      onError(error)
    }
    withoutContext(() => void runStart().catch(onStartError))
    return {
      stop: (reason) =>
        void withoutContext(async () => started?.stop(reason)).then(
          () => events.onStopped(),
          (error: unknown) => events.onStopped(Cause.die(error))
        ),
      abort: () => withoutContext(() => controller.abort())
    }
  }
