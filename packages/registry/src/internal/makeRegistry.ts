/** Adds schemas, scopes and fibers to the engine of a registry. */
import type { ChannelError } from "@gc/core/ChannelError"
import { Cluster, OptionInvalid } from "@gc/core/Cluster"
import type * as Field from "@gc/core/Field"
import {
  type Codec,
  codecOf,
  decodeAnswer,
  discardAnswer,
  failWith,
  outcome,
  prefix,
  reasonOf
} from "@gc/core/unstable/Calls"
import { jsonWithin, Oversize } from "@gc/core/unstable/Safeguards"
import * as Deferred from "effect/Deferred"
import type * as Duration from "effect/Duration"
import * as Effect from "effect/Effect"
import * as Option from "effect/Option"
import * as Result from "effect/Result"
import * as Schema from "effect/Schema"
import type * as Scope from "effect/Scope"
import type { CallOptions, Registry } from "../Registry.ts"
import { KeyInvalid, NoAnswer, NotHeld, RegistryError, RegistryFull } from "../RegistryError.ts"
import { openEngine } from "./engine.ts"
import { acceptWith, type Codecs, type Handling } from "./handling.ts"
import type { Hold, HoldEnd } from "./holds.ts"
import { keyProblem } from "./keys.ts"
import type { Problem, Ticket } from "./lines.ts"
import { callOptions, schemas } from "./options.ts"
import { fullText, problemText } from "./texts.ts"

const plainJson: Codec = { encode: Effect.succeed, decode: Effect.succeed }

const read = <F extends Field.Fields>(options: Field.Struct<F>, given: unknown) =>
  Effect.fromResult(Result.mapError(options.read(given ?? {}), (wrong) => new OptionInvalid(wrong)))

export const makeRegistry = Effect.fnUntraced(function* (
  name: string,
  options: unknown
): Effect.fn.Return<Registry<unknown, unknown, unknown>, ChannelError | OptionInvalid, Cluster | Scope.Scope> {
  const { error, input, output } = yield* read(schemas, options)
  const codecs: Codecs = {
    input: input === undefined ? plainJson : codecOf(input),
    output: output === undefined ? plainJson : codecOf(output),
    error: codecOf(error ?? Schema.Never)
  }
  const { count, shutdown } = (yield* Cluster).unstableHandle()
  const engine = yield* openEngine(name)
  const { calls, fullName, lines } = engine
  const { maxMessageSize } = calls

  const withKey = <A, E, R>(key: string, use: () => Effect.Effect<A, E, R>): Effect.Effect<A, E | RegistryError, R> =>
    Effect.suspend((): Effect.Effect<A, E | RegistryError, R> => {
      const detail = keyProblem(key)
      if (detail === undefined) return use()
      const reason = new KeyInvalid({ detail: `cannot use the registry ${name}: ${detail}` })
      return Effect.fail(new RegistryError({ registry: name, mayHaveRun: false, reason }))
    })

  const fail = (key: string, problem: Problem): Effect.Effect<never, RegistryError> => {
    const { code, mayHaveRun, node } = problem
    const detail = problemText(name, key, problem)
    const reason = code === "notHeld" ? new NotHeld({ key, detail }) : new NoAnswer({ key, code, node, detail })
    return Effect.fail(new RegistryError({ registry: name, mayHaveRun, reason }))
  }

  /** A scope that closes because its node is stopping says nothing about the connection, so its calls get time to finish. */
  const release = (hold: Hold): Effect.Effect<void> => {
    const end = Effect.sync(() => hold.end("released"))
    if (!shutdown.isStopping) return end
    const retired = hold.retire("released")
    return hold.endedBy === undefined ? Effect.ensuring(shutdown.waitFor(retired), end) : Effect.void
  }

  const hold = Effect.fnUntraced(function* (key: string, handler: Handling["handler"]) {
    const run = Effect.runForkWith(yield* Effect.context<never>())
    const accept = acceptWith({ name: fullName, codecs, maxMessageSize, handler, run })
    const ended = Deferred.makeUnsafe<HoldEnd>()
    const begin = Effect.suspend(() => {
      const held = engine.hold(key, accept, (why) => Deferred.doneUnsafe(ended, Effect.succeed(why)))
      if (held !== undefined) return Effect.succeed(held)
      const reason = new RegistryFull({ detail: fullText(name) })
      return Effect.fail(new RegistryError({ registry: name, mayHaveRun: false, reason }))
    })
    yield* Effect.acquireRelease(begin, release)
    // The engine is in the middle of a change when a hold ends, so the app continues in a later task.
    return { ended: Effect.tap(Deferred.await(ended), Effect.yieldNow) }
  })

  const readAnswer = (key: string, first: number, body: Uint8Array, node: string): Effect.Effect<unknown, unknown> => {
    const discard = (): void => discardAnswer(calls, prefix + fullName, node)
    const unreadable = (detail: string) => {
      discard()
      return fail(key, { code: "unreadable", node, mayHaveRun: true, detail })
    }
    const answer = decodeAnswer(first, body)
    if ("why" in answer) return unreadable(answer.why)
    if (first === outcome.error) return failWith(codecs.error, answer.value, { node, call: fullName }, discard)
    return Effect.catchCause(codecs.output.decode(answer.value), (cause) =>
      unreadable(`it does not match the schema: ${reasonOf(cause)}`)
    )
  }

  const send = (key: string, json: unknown, isRepeatable: boolean, timeout: Duration.Duration) => {
    const body = jsonWithin(json, maxMessageSize) ?? ""
    if (body instanceof Oversize)
      return fail(key, { code: "notSent", node: "", mayHaveRun: false, detail: body.detail })
    const result = Deferred.makeUnsafe<unknown, unknown>()
    const start = Effect.sync(() =>
      lines.start(key, {
        body,
        isRepeatable,
        onAnswer: (first, bytes, node) => Deferred.doneUnsafe(result, readAnswer(key, first, bytes, node)),
        onProblem: (problem) => Deferred.doneUnsafe(result, fail(key, problem))
      })
    )
    const onTimeout = (ticket: Ticket) => {
      count("calls_timeout")
      const problem = lines.cancel(ticket)
      return fail(key, { ...problem, mayHaveRun: problem.mayHaveRun || Deferred.isDoneUnsafe(result) })
    }
    return Effect.acquireUseRelease(
      start,
      (ticket) => Effect.timeoutOrElse(Deferred.await(result), { duration: timeout, orElse: () => onTimeout(ticket) }),
      (ticket) => Effect.sync(() => void (ticket.isOpen && lines.cancel(ticket)))
    )
  }

  const defaults = yield* read(callOptions, undefined)
  const call = (key: string, given: unknown, settings: CallOptions | undefined) =>
    Effect.flatMap(
      settings === undefined ? Effect.succeed(defaults) : Effect.orDie(read(callOptions, settings)),
      ({ repeatable, timeout }) =>
        Effect.flatMap(Effect.orDie(codecs.input.encode(given)), (json) => send(key, json, repeatable, timeout))
    )

  return {
    name,
    hold: (key, handler) => withKey(key, () => hold(key, handler as never)),
    call: (key, given, settings) => withKey(key, () => call(key, given, settings)),
    holderOf: (key) => withKey(key, () => Effect.succeed(Option.fromUndefinedOr(engine.holderOf(key)?.node)))
  }
})
