import * as SqliteClient from "@effect/sql-sqlite-node/SqliteClient"
import * as Effect from "effect/Effect"
import * as Logger from "effect/Logger"
import * as References from "effect/References"
import type { SqlClient } from "effect/sql/SqlClient"
import type * as EffectCluster from "../../src/index.ts"

/** Settings for nodes under the test clock. SQLite expires locks by the real clock, which can outrun it on a busy machine. */
export const settings = (more: EffectCluster.Options["shardingConfig"] = {}): EffectCluster.Options => ({
  shardingConfig: { shardsPerGroup: 12, shardLockExpiration: "1 hour", entityRegistrationTimeout: "3 seconds", ...more }
})

/** Runs a test with a database that its nodes share, and passes it the warnings and errors that they log. */
export const withLog = <A, E, R>(test: (log: ReadonlyArray<string>) => Effect.Effect<A, E, R | SqlClient>) =>
  Effect.suspend(() => {
    const log: Array<string> = []
    const logger = Logger.layer([Logger.make(({ message }) => void log.push(String(message)))])
    return Effect.scoped(test(log)).pipe(
      Effect.provide([logger, SqliteClient.layer({ filename: ":memory:" })]),
      Effect.provideService(References.MinimumLogLevel, "Warn")
    )
  })
