import { assert, describe, it } from "@effect/vitest"
import * as Gossip from "@gc/discovery-gossip"
import { freePort } from "@gc/harness/ports"
import { start } from "@gc/harness/start"
import { until } from "@gc/harness/until"
import * as Effect from "effect/Effect"
import * as Redacted from "effect/Redacted"
import { connect } from "node:net"
import { fileURLToPath } from "node:url"
import { contextOf, freeGroup } from "../test/support/network.ts"
import { counts, run, textOf } from "../test/support/running.ts"

const script = fileURLToPath(new URL("gossip.exs", import.meta.url))

const isListening = (port: number) =>
  Effect.callback<boolean>((resume) => {
    const socket = connect(port, "127.0.0.1")
    const end = (isListening: boolean) => () => {
      socket.destroy()
      resume(Effect.succeed(isListening))
    }
    socket.once("connect", end(true)).once("error", end(false))
  })

/** Starts Erlang's epmd on a free port, and waits until it listens. */
const epmd = Effect.gen(function* () {
  const port = yield* Effect.promise(freePort)
  const { child } = yield* start(["epmd", "-port", String(port), "-address", "127.0.0.1"])
  yield* until("epmd listens or exits", () => child.outcome !== undefined || isListening(port), {
    interval: "20 millis",
    timeout: "1 minute"
  })
  return child.outcome === undefined ? port : yield* Effect.fail(child.problem("does not serve"))
}).pipe(Effect.timeout("20 seconds"))

/**
 * Starts Elixir with a group of its own. If another program takes a port in the meantime, it retries with another one.
 */
const startElixir = Effect.fnUntraced(
  function* (secret: string | undefined) {
    const port = yield* epmd
    const group = yield* freeGroup
    const args = ["--name", "elixir@127.0.0.1", "--cookie", "gc", "--erl", "-start_epmd false", script]
    const words = [group.multicastAddr, String(group.port), ...(secret === undefined ? [] : [secret])]
    // Elixir decodes its arguments with the encoding of the locale.
    const env = { HOME: process.env["HOME"], ERL_EPMD_PORT: String(port), LC_ALL: "C.UTF-8" }
    const elixir = yield* start(["elixir", ...args, ...words], { env, ownGroup: true })
    yield* Effect.tryPromise(() => elixir.child.said("on OTP"))
    return { group, elixir }
  },
  Effect.retry({ times: 4 })
)

const cases: ReadonlyArray<readonly [what: string, secret: string | undefined]> = [
  ["without a secret", undefined],
  ["with a secret", "some pässword"]
]

describe("an Elixir node in the same group", () => {
  it.live.each(cases)("exchanges names with a gc node %s, and they do not connect", ([, secret]) =>
    Effect.gen(function* () {
      const { group, elixir } = yield* startElixir(secret)
      const source = yield* Gossip.make({
        ...group,
        format: "libcluster",
        insecure: true,
        ...(secret !== undefined && { secret: Redacted.make(secret) })
      })
      const running = yield* run(source, contextOf("a", { keys: [] }))
      const texts = () => running.lookups.map(textOf)
      yield* until(
        "a lookup with elixir@127.0.0.1",
        () => texts().at(-1) === "elixir@127.0.0.1",
        () => [texts(), elixir.child.outcome, elixir.child.stdout]
      )
      yield* elixir.said("received a@127.0.0.1, connected: false")
      yield* Effect.sleep("1 second")
      assert.isUndefined(elixir.child.outcome, elixir.child.stdout)
      yield* running.stop
      const junk = yield* counts("gc_gossip_ignored_packets_total", "reason", "a@127.0.0.1")
      assert.deepStrictEqual(new Set(junk.values()), new Set([0]))
      const heard = yield* counts("gc_gossip_accepted_beacons_total", "from", "a@127.0.0.1")
      assert.isAtLeast(heard.get("peer") ?? 0, 2)
    })
  )
})
