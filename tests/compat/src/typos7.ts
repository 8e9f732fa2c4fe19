/** An unknown option or event that earlier releases ignored is named in a warning, and the app carries on. */
import { Topics } from "@gc/core"
import { Effect, Logger, References } from "effect"
import type { EventEmitter } from "node:events"
import { check } from "./check.ts"
import { member, node, on, until } from "./pair3.ts"

const withNode = Effect.promise(async () => {
  const warnings: Array<string> = []
  await using a = await member("typos7", "a", [], {}, { settle: 0, log: ({ level, message }) => void (level === "warn" && warnings.push(message)) })
  const heard: Array<unknown> = []
  await a.channel("news").on("message", ({ message }) => heard.push(message)).send(a.self.name, "sunny", { urgent: true } as {})
  ;(a as EventEmitter).on("memberJoined", () => {})
  await until(() => heard.includes("sunny"), "a send with an unknown option works")
  for (const name of ["urgent", "memberJoined"]) await until(() => warnings.some((each) => each.includes(name)), `a warning about ${name}`)
})

const withEffect = Effect.gen(function* () {
  const warnings: Array<string> = []
  const logger = Logger.make(({ logLevel, message }) => void (logLevel === "Warn" && warnings.push(String(message))))
  yield* Topics.bytes("news", { spares: true } as {}).pipe(on(yield* node("typos7-effect", "a")), Effect.provide(Logger.layer([logger])), Effect.provideService(References.MinimumLogLevel, "Warn"))
  check(warnings.some((each) => each.includes("spares")), `a warning about an unknown option: ${warnings.join()}`)
})

export const typos7 = Effect.andThen(withNode, withEffect)
