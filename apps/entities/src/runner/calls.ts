/** Calls all carts again and again, and records the times and the answering runners. */
import { now } from "@gc/harness/clock"
import * as Cause from "effect/Cause"
import * as Effect from "effect/Effect"
import * as Exit from "effect/Exit"
import type { Calls, Role } from "../messages.ts"
import { Cart } from "./cart.ts"
import { report } from "./reporter.ts"

const cartNames = (count: number): ReadonlyArray<string> =>
  Array.from({ length: count }, (_, index) => `cart-${index + 1}`)

interface Caller {
  /** Returns the calls since the last query. */
  readonly calls: () => Calls
  /** Waits until all carts have answered a new call. */
  readonly round: Effect.Effect<void>
}

/** Calls all carts until the scope closes. */
export const callAll = Effect.fnUntraced(function* ({ carts, every }: Role) {
  const client = yield* Cart.client
  const waiting = new Map<string, number>()
  const rounds = new Set<(cart: string, began: number) => void>()
  let answered = 0
  let slowest = 0
  let failures = new Set<string>()
  const call = Effect.fnUntraced(function* (cart: string, delay: number) {
    let last = ""
    yield* Effect.sleep(delay)
    while (true) {
      const began = now()
      waiting.set(cart, began)
      const exit = yield* Effect.exit(client(cart).Add({ thing: "apple" }))
      const at = now()
      waiting.delete(cart)
      slowest = Math.max(slowest, at - began)
      if (Exit.isSuccess(exit)) {
        answered++
        for (const onAnswer of rounds) onAnswer(cart, began)
        const { by } = exit.value
        if (by !== last) yield* report({ event: "answered", cart, by })
        last = by
      } else failures.add(Cause.pretty(exit.cause).split("\n", 1)[0] ?? "")
      yield* Effect.sleep(every)
    }
  })
  const names = cartNames(carts)
  for (const [index, cart] of names.entries()) {
    yield* Effect.forkScoped(call(cart, (every * index) / names.length))
  }
  const round = Effect.callback<void>((resume) => {
    const from = now()
    const missing = new Set(names)
    const onAnswer = (cart: string, began: number): void => {
      if (began >= from) missing.delete(cart)
      if (missing.size > 0) return
      rounds.delete(onAnswer)
      resume(Effect.void)
    }
    rounds.add(onAnswer)
    return Effect.sync(() => rounds.delete(onAnswer))
  })
  const calls = (): Calls => {
    const at = now()
    const calls = {
      answered,
      slowest: Math.max(slowest, ...[...waiting.values()].map((began) => at - began)),
      failures: [...failures]
    }
    answered = 0
    slowest = 0
    failures = new Set()
    return calls
  }
  return { calls, round } satisfies Caller
})
