/** The life of a key that starts on demand. */
import { Effect } from "effect"
import { describe, expect } from "vitest"
import { hang, keyFixture, type Start } from "./support/keys.ts"
import { type Api, logged, same } from "./support/situations.ts"

const outcomeOf = (call: Promise<unknown>) => call.catch(({ code, message }) => code ?? message)
const times = <A>(length: number, each: (index: number) => A) => Array.from({ length }, (_, index) => each(index))
const answering = (answer: unknown) => ({ handle: () => answer, stop: () => {} })

async function* watch() {
  yield "first"
  await hang()
}

/** Only `a` serves the registry at first. */
const setUp = async (api: Api) => {
  const fixture = await keyFixture()
  return { ...fixture, ...(await fixture.form(api, ["a", "b", "web"])), events: [] as Array<unknown> }
}

describe("a key that starts on demand", () => {
  same("stays where it is when a node joins, while new keys spread evenly", true, async (api) => {
    const { a, advance, b, run, web } = await setUp(api)
    const callAll = (prefix: string) => run(Promise.all(times(200, (n) => web.call(prefix + n))))
    await a.serve(() => answering("a"))
    const before = await callAll("old")
    await b.serve(() => answering("b"))
    await advance(1_000)
    expect(await callAll("old")).toEqual(before)
    return Math.abs((await callAll("new")).filter((host) => host === "b").length - 100) < 25
  })

  same(
    "waits for the first node that serves it, unless the call has wait: false",
    ["notHeld", "a", "notHeld"],
    async (api) => {
      const { a, advance, run, web } = await setUp(api)
      const unserved = await run(outcomeOf(web.call("room", null, { timeout: 1_000 })))
      const waiting = web.call("room")
      await advance(10_000)
      await a.serve(() => answering("a"))
      return [unserved, await run(waiting), await run(outcomeOf(web.call("other", null, { wait: false })))]
    }
  )

  same(
    "fails its callers with the error of its start, and tries again for the next call",
    ["here", []],
    async (api) => {
      const { a, advance, b, logs, run, sleep, web } = await setUp(api)
      const signals: Array<AbortSignal> = []
      await a.serve(async (_, { signal }) => {
        await sleep(100)
        if (signals.push(signal) === 1) throw new Error("no such room")
        return answering("here")
      })
      const calls = [web.call("room"), web.call("room"), b.call("room"), Array.fromAsync(b.watch("room"))]
      expect(await run(Promise.all(calls.map(outcomeOf)))).toEqual(times(4, () => "no such room"))
      await advance(60_000)
      expect(signals.map(({ aborted }) => aborted)).toEqual([true])
      return [await run(web.call("room")), logs]
    }
  )

  same("gives up a start after 20 seconds, and drops its late result without a stop", ["second", []], async (api) => {
    const { a, advance, events, logs, run, web } = await setUp(api)
    const late = Promise.withResolvers<Awaited<ReturnType<Start>>>()
    const signals: Array<AbortSignal> = []
    await a.serve((_, { signal }) => (signals.push(signal) === 1 ? late.promise : answering("second")))
    const errors = [1_000, 30_000].map((timeout) => web.call("room", null, { timeout }).catch((error) => error))
    expect(await run(Promise.all(errors))).toMatchObject([
      { code: "timeout", mayHaveRun: false, message: expect.stringContaining("the key has not started yet") },
      { code: "notSent", mayHaveRun: false, message: expect.stringContaining("did not finish within 20 seconds") }
    ])
    expect([signals[0]?.aborted, logs]).toEqual([true, [expect.stringContaining('the start of "room"')]])
    late.resolve({ handle: () => "first", stop: () => events.push("stop") })
    const answer = await run(web.call("room"))
    await advance(120_000)
    return [answer, events]
  })

  same("needs a stop", expect.stringContaining("has to return { handle, stop }"), async (api) => {
    const { a, run, web } = await setUp(api)
    await a.serve((() => ({ handle: () => 1 })) as never)
    return run(web.call("room").catch(({ message }) => message))
  })

  same("takes down at most two nodes for a call if its start crashes them", ["notSent", 2], async (api) => {
    const { advance, form, run } = await keyFixture()
    const { web, ...servers } = await form(api, ["a", "b", "c", "web"])
    let crashes = 0
    for (const { kill, serve } of Object.values(servers)) await serve(() => (crashes++, kill(), hang()))
    await advance(1_000)
    return [await run(outcomeOf(web.call("room"))), crashes]
  })

  same("ends after a minute without calls and streams, and only starts again after its stop", "here", async (api) => {
    const { a, advance, events, run, web } = await setUp(api)
    const saving = Promise.withResolvers<void>()
    await a.serve((_, { signal }) => {
      events.push("start")
      signal.addEventListener("abort", () => events.push("abort"))
      return {
        handle: (input) => (input === "watch" ? watch() : "here"),
        stop: (why) => (events.push(why), saving.promise)
      }
    })
    const items = web.watch("room")[Symbol.asyncIterator]()
    await run(items.next())
    await advance(200_000)
    await items.return?.()
    await advance(59_000)
    expect(events).toEqual(["start"])
    await advance(2_000)
    const answer = web.call("room")
    await advance(2_000)
    expect(events).toEqual(["start", "idle"])
    saving.resolve()
    await run(answer)
    expect(events).toEqual(["start", "idle", "abort", "start"])
    return answer
  })

  same("counts its start once, and its cut-off streams as no failures", [1, 0], async (api) => {
    const { a, b, run, web } = await setUp(api)
    await a.serve((_, { close }) => ({ handle: (input) => (input === "watch" ? watch() : close()), stop: () => {} }))
    await run(Promise.all([b, web].map((from) => from.watch("room")[Symbol.asyncIterator]().next())))
    await run(web.call("room"))
    const rows = a.cluster.unstableInternals().tools.readRows().calls
    const rowOf = (name: string) => rows.find((row) => row.name === name)
    return [rowOf("call.key-starts.rooms")?.answered, rowOf("call.registry.rooms")?.failed]
  })

  same("fails its callers if its start closes it", ["notSent", ["closed"]], async (api) => {
    const { a, advance, events, run, web } = await setUp(api)
    await a.serve((_, { close }) => (close(), { handle: () => "here", stop: (why) => events.push(why) }))
    const outcome = await run(outcomeOf(web.call("room")))
    await advance(1_000)
    return [outcome, events]
  })

  same(
    "ends itself after its running call, and leaves the queued ones to its next start, in order",
    "stopped",
    async (api) => {
      const { a, events, run, sleep, web } = await setUp(api)
      await a.serve((_, { close }) => {
        events.push("start")
        const move = async (input: number) => {
          if (input === 2) close()
          // That is longer than a shutdown would wait.
          await sleep(input === 2 ? 8_000 : 10)
          return (events.push(input), input)
        }
        const stop = async (why: string) => (await sleep(500), events.push(why))
        return { handle: (input) => (input === "watch" ? watch() : move(input)), stop }
      })
      const watching = outcomeOf(Array.fromAsync(web.watch("room")))
      const numbers = times(50, (n) => n)
      expect(await run(Promise.all(numbers.map((n) => web.call("room", n))))).toEqual(numbers)
      expect(events).toEqual(["start", 0, 1, 2, "closed", "start", ...numbers.slice(3)])
      return watching
    }
  )
})

describe("the calls to a started key", () => {
  for (const [concurrency, most] of [
    [undefined, 1],
    [3, 3],
    [Infinity, 10]
  ]) {
    same(`run ${most} at a time beside a stream, with a concurrency of ${concurrency}`, most, async (api) => {
      const { a, b, run, sleep, web } = await setUp(api)
      let running = 0
      const move = async () => {
        const seen = ++running
        await sleep(50)
        return (running--, seen)
      }
      await a.serve(() => ({ handle: (input) => (input === "watch" ? watch() : move()), stop: () => {} }), {
        concurrency
      })
      await run(web.watch("room")[Symbol.asyncIterator]().next())
      return Math.max(...(await run(Promise.all(times(10, (n) => [b, web][n % 2]!.call("room"))))))
    })
  }

  same(
    "wait for a cancelled handler with one warning, and never run once they are given up",
    ["slow", "last"],
    async (api) => {
      const { a, advance, events, logs, run, web } = await setUp(api)
      const slow = Promise.withResolvers<number>()
      await a.serve(() => ({ handle: (input) => (events.push(input), slow.promise), stop: (why) => events.push(why) }))
      const controller = new AbortController()
      const { signal } = controller
      const given = [
        web.call("room", "slow", { signal }),
        web.call("room", "cancelled", { signal }),
        web.call("room", "late", { timeout: 2_000 })
      ]
      void Promise.allSettled(given)
      await advance(1_000)
      controller.abort()
      await advance(100_000)
      expect(logs).toEqual([])
      const last = web.call("room", "last", { timeout: Infinity })
      await advance(200_000)
      expect([events, logs]).toEqual([
        ["slow"],
        [expect.stringContaining('a handler of "room" in the registry rooms is still running')]
      ])
      slow.resolve(1)
      await run(last)
      return [...events]
    }
  )

  same("time out without running if their own key's handler awaits them", ["timeout", ["outer"]], async (api) => {
    const { a, advance, events, run, web } = await setUp(api)
    const handle = (input: string) => (events.push(input), outcomeOf(a.call("room", "inner", { timeout: 1_000 })))
    await a.serve(() => ({ handle, stop: () => {} }))
    const outcome = await run(web.call("room", "outer"))
    await advance(100)
    return [outcome, events]
  })
})

describe("a server of keys", () => {
  const refusals = [
    expect.stringContaining("already serving"),
    expect.stringContaining("starts its keys on demand"),
    expect.stringContaining("holds keys")
  ]
  same("excludes a second server and holds until it has closed", refusals, async (api) => {
    const { a, run } = await setUp(api)
    const start = () => answering("a")
    const messageOf = (step: Promise<unknown>) => step.catch(({ message }) => message)
    const server = await a.serve(start)
    const early = [await messageOf(a.serve(start)), await messageOf(a.hold("key"))]
    await run(server.close())
    await run((await a.serve(start)).close())
    await a.hold("key")
    return [...early, await messageOf(a.serve(start))]
  })

  for (const how of ["closes", "leaves"]) {
    const expected = ["start a", "move", "shutdown", "start b", "move"]
    same(
      `finishes the calls and stops of its keys before they start elsewhere when it ${how}`,
      expected,
      async (api) => {
        const { a, advance, b, events, logs, run, sleep, web } = await setUp(api)
        const startOn = (host: string) => () => {
          events.push(`start ${host}`)
          const move = async () => (await sleep(2_000), events.push("move"), host)
          const stop = async (why: string) => (await sleep(9_000), events.push(why))
          return { handle: (input: unknown) => (input === "watch" ? watch() : move()), stop }
        }
        const server = await a.serve(startOn("a"))
        const calls = [web.call("room"), web.call("room"), outcomeOf(Array.fromAsync(web.watch("room")))]
        await advance(100)
        await b.serve(startOn("b"))
        await run(how === "closes" ? server.close() : a.stop())
        expect([await run(Promise.all(calls)), logs]).toEqual([["a", "b", "stopped"], []])
        return [...events]
      }
    )
  }

  same(
    "gives each stop its whole time after a handler that never ends",
    ["stopped", ["free", "stuck"]],
    async (api) => {
      const { a, advance, events, logs, run, sleep, web } = await setUp(api)
      await a.serve((key) => ({
        handle: () => (key === "stuck" ? hang() : 1),
        stop: async () => (await sleep(9_900), events.push(key))
      }))
      const stuck = outcomeOf(web.call("stuck"))
      await run(web.call("free"))
      await advance(100)
      await run(a.stop())
      expect(logs).toEqual([expect.stringContaining("stopped waiting for the start or the handlers of 1 key")])
      return [await run(stuck), events]
    }
  )

  same(
    "logs the stops that fail in a shutdown once, with their number",
    [expect.stringMatching(/stops of 100 keys.*disk is full/s)],
    async (api) => {
      const { a, logs, run, web } = await setUp(api)
      await a.serve((key) => ({
        handle: () => 1,
        stop: () => (Number(key) < 50 ? Promise.reject(new Error("the disk is full")) : hang())
      }))
      await run(Promise.all(times(100, (n) => web.call(`${n}`))))
      await run(a.stop())
      return logs
    }
  )

  same("frees a key whose stop outlasts stopTimeout", logged(/stop of 1 key.*raise stopTimeout/s), async (api) => {
    const { a, advance, logs, run, web } = await setUp(api)
    let starts = 0
    await a.serve(() => ({ ...answering(++starts), stop: hang }), { idleTimeout: 1_000, stopTimeout: 2_000 })
    await run(web.call("room"))
    await advance(1_500)
    expect(await run(web.call("room"))).toBe(2)
    await advance(1_000)
    return [...logs]
  })

  same("keeps answering while a shutdown holds back the commands of held keys", "a", async (api) => {
    const { a, run, web } = await setUp(api)
    await a.serve(() => answering("a"))
    await run(web.call("room"))
    a.signal()
    for (const { commands } of a.cluster.unstableInternals().shutdown.participants) commands?.setHeldBack(true)
    return run(web.call("room"))
  })

  same("only starts keys after a signal if no other node stays", ["b", "a"], async (api) => {
    const { a, advance, b, run, web } = await setUp(api)
    await a.serve(() => answering("a"))
    await b.serve(() => answering("b"))
    await advance(100)
    const hostsOf = async (prefix: string) => [
      ...new Set(await run(Promise.all(times(20, (n) => web.call(prefix + n)))))
    ]
    a.signal()
    const first = await hostsOf("first")
    await run(b.stop())
    return [...first, ...(await hostsOf("second"))]
  })

  for (const lobby of ["rooms", "lobbies"]) {
    same(`lets each stop save after a call to a key in ${lobby}, when all nodes stop`, [10, 0], async (api) => {
      const { a, advance, b, now, run, sleep, web } = await setUp(api)
      let saved = 0
      for (const node of [a, b]) {
        const lobbies = lobby === "rooms" ? node : await run(node.open(lobby))
        const stop = async () => (await outcomeOf(lobbies.call("lobby")), await sleep(100), saved++)
        await node.serve((key) => (key === "lobby" ? answering(1) : { handle: () => 1, stop }))
        if (lobbies !== node) await lobbies.serve(() => answering(1))
      }
      await advance(100)
      await run(Promise.all(times(10, (n) => web.call(`${n}`))))
      const since = now()
      await run(Promise.all([a.stop(), b.stop()]))
      return [saved, Math.floor((now() - since) / 1_000)]
    })
  }

  same("fails a call immediately that the last server makes as it leaves", ["notSent", 0], async (api) => {
    const { a, advance, now, run, sleep } = await setUp(api)
    await a.serve(() => answering("a"))
    await advance(100)
    const work = sleep(500).then(async () => ({ since: now(), outcome: await outcomeOf(a.call("room")), until: now() }))
    const { shutdown } = a.cluster.unstableInternals()
    shutdown.join({ finish: shutdown.waitFor(Effect.promise(() => work)) })
    await run(a.leave())
    const { outcome, since, until } = await work
    return [outcome, until - since]
  })

  same("leaves the calls to other registries alone when it closes on a node that stays", "user", async (api) => {
    const { a, b, run, sleep } = await setUp(api)
    const [users, served] = await run(Promise.all([a.open("users"), b.open("users")]))
    await served.serve(async () => (await sleep(7_000), answering("user")))
    const server = await a.serve(() => ({ handle: () => 1, stop: () => sleep(9_000) }), { stopTimeout: 10_000 })
    await run(a.call("room"))
    return (await run(Promise.all([users.call("ann"), server.close()])))[0]
  })

  same("waits for a stop without a limit if stopTimeout is Infinity", ["saved"], async (api) => {
    const { a, events, run, sleep } = await setUp(api)
    const stop = async () => (await sleep(100_000), events.push("saved"))
    await a.serve(() => ({ handle: () => 1, stop }), { stopTimeout: Infinity })
    await run(a.call("room"))
    await run(a.stop())
    return [...events]
  })

  same("lets two stops save that call each other's keys", ["one", "two"], async (api) => {
    const { a, b, events, run, sleep, web } = await setUp(api)
    const stop = async (key: string) => (
      await outcomeOf(a.call(key === "one" ? "two" : "one")),
      await sleep(1_000),
      events.push(key)
    )
    await a.serve((key) => ({ handle: () => 1, stop: () => stop(key) }))
    await run(Promise.all([web.call("one"), web.call("two")]))
    await b.serve(() => answering(1))
    await run(a.stop())
    return events.map(String).toSorted()
  })
})
