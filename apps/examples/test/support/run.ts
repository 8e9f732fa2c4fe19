import { node } from "@gc/harness/Child"
import { folder, start } from "@gc/harness/start"
import * as Effect from "effect/Effect"

const cookie = `hex:${"0123456789abcdef".repeat(4)}`

/** Starts an example as a process. It gets an empty home folder, because a cookie file there would win over `GC_COOKIE`. */
export const run = (program: string, args: ReadonlyArray<string> = [], more: Readonly<Record<string, string>> = {}) =>
  Effect.flatMap(folder, (home) =>
    start(node(new URL(`../../src/${program}.ts`, import.meta.url), ...args), {
      env: { HOME: home, GC_COOKIE: cookie, ORDERS_COOKIE: cookie, BILLING_COOKIE: cookie, ...more },
      name: program
    })
  )
