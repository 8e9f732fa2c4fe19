import { seeds } from "@gc/harness/size"
import { createAdapter } from "@gc/socket.io-adapter"
import { createRequire, registerHooks } from "node:module"
import { Server } from "socket.io"
import { afterAll, assert, describe, it } from "vitest"
import type { Libraries } from "./situations/fixture.ts"
import { runSituation } from "./situations/run.ts"

const require = createRequire(import.meta.url)
const oldest = require("socket.io-oldest") as Libraries

// A module of the adapter that is loaded with a query passes it on, which gives a whole new copy of the package.
const hooks = registerHooks({
  resolve: (specifier, context, next) => {
    const query = /\?copy=\d+$/.exec(context.parentURL ?? "")?.[0] ?? ""
    return next(specifier.startsWith(".") ? specifier + query : specifier, context)
  }
})
afterAll(() => hooks.deregister())
let copies = 0
const loadCopy = () => import(`../src/index.ts?copy=${++copies}`) as Promise<Pick<Libraries, "createAdapter">>

const all = seeds(8, 200)
const some = all.filter((_, index) => index % 4 === 0)

const suites: ReadonlyArray<readonly [string, Libraries, ReadonlyArray<number>]> = [
  ["several servers act like one while they start and stop", { Server, createAdapter, loadCopy }, all],
  ["several servers of socket.io 4.6.0 act like one", { Server: oldest.Server, createAdapter }, some],
  ["the judge accepts a single server with the default adapter", { Server }, some]
]

describe.concurrent.each(suites)("%s", (name, libraries, chosen) => {
  const counts: Record<string, number> = {}
  const count = (what: string, amount = 1) => (counts[what] = (counts[what] ?? 0) + amount)
  // oxlint-disable-next-line no-console -- Run with --silent=false to see the counts.
  afterAll(() => console.log(name, counts))

  it.each(chosen)("with seed %i", async (seed) => {
    const { calls, excuses, faults, story } = await runSituation(seed, libraries)
    count("calls", calls)
    for (const limit of excuses) count(`excused, because of this limit: ${limit}`)
    assert(faults.length === 0, [story, ...faults].join("\n"))
    assert.isAbove(calls, 10)
  })
})
