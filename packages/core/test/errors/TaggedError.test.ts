import { assert, describe, it } from "@effect/vitest"
import { ClusterError, ListenFailed } from "@gc/core/Cluster"
import { Reason } from "@gc/core/unstable/Errors"
import { AddressInUse, TransportError } from "@gc/core/Transport"
import * as Cause from "effect/Cause"
import * as Console from "effect/Console"
import * as Effect from "effect/Effect"
import * as Logger from "effect/Logger"
import * as Schema from "effect/Schema"
import { formatWithOptions } from "node:util"

const error = new ClusterError({
  reason: new ListenFailed({
    error: new TransportError({ transport: "tcp", address: "tcp://rosa:4370", reason: new AddressInUse({}) })
  })
})

const loggers = {
  pretty: Logger.consolePretty({ colors: false }),
  logFmt: Logger.consoleLogFmt,
  json: Logger.consoleJson,
  structured: Logger.consoleStructured,
  default: Logger.defaultLogger
}

const ways = {
  alone: Effect.logError(error),
  "behind a text": Effect.logError("not started", error),
  "in an object": Effect.logError("not started", { error }),
  "as an annotation": Effect.annotateLogs(Effect.logError("not started"), { error }),
  "as a cause": Effect.logError("not started", Cause.fail(error))
}

describe("an error with nested reasons", () => {
  for (const [name, logger] of Object.entries(loggers)) {
    it.effect.each(Object.entries(ways))(`is logged with its message by the ${name} logger, %s`, ([, log]) => {
      let text = ""
      const write = (...values: ReadonlyArray<unknown>) => void (text += `${formatWithOptions({}, ...values)}\n`)
      const console: Console.Console = { ...globalThis.console, log: write, error: write }
      return Effect.gen(function* () {
        yield* log
        assert.include(
          text,
          `cannot listen for connections: tcp tcp://rosa:4370: ${Reason.explain("port_taken").detail}`
        )
        assert.notInclude(text, "[Object]")
      }).pipe(Effect.provide(Logger.layer([logger])), Effect.provideService(Console.Console, console))
    })
  }

  it("keeps its fields in JSON, and its schema", () => {
    const json: unknown = JSON.parse(JSON.stringify(error))
    assert.containSubset(json, { _tag: "ClusterError", reason: { _tag: "ListenFailed", error: { transport: "tcp" } } })
    const encoded = Schema.encodeSync(ClusterError)(error)
    assert.deepStrictEqual(Object.keys(encoded), ["_tag", "reason"])
    assert.deepStrictEqual(Schema.decodeUnknownSync(ClusterError)(encoded), error)
  })
})
