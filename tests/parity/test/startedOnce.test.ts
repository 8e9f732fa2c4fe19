/** Keys that start on demand, on nodes whose views of the cluster differ. */
import { describe } from "vitest"
import { keyFixture, type Keys } from "./support/keys.ts"
import { type Api, logged, same } from "./support/situations.ts"

const three = ["a", "b", "c"] as const
const keysOf = (prefix: string, length = 30) => Array.from({ length }, (_, n) => prefix + n)
const old = keysOf("old")

const setUp = async (jitter = 2) => {
  const fixture = await keyFixture({ seed: 0, jitter })
  const running = new Map<string, number>()
  const seen = { twice: 0, failed: 0 }
  const reasons = new Set<string>()
  const serve = (keys: Keys) =>
    keys.serve(async (key) => {
      const others = running.get(key) ?? 0
      if (others > 0) seen.twice++
      running.set(key, others + 1)
      await fixture.sleep(20)
      const stop = async (why: string) => (
        await fixture.sleep(50),
        reasons.add(why),
        running.set(key, running.get(key)! - 1)
      )
      return { handle: () => 1, stop }
    })
  const call = (from: Keys, keys: ReadonlyArray<string>, timeout = 30_000) =>
    Promise.all(keys.map((key) => from.call(key, null, { timeout }).catch(() => seen.failed++)))
  const formServers = async (api: Api) => {
    const nodes = await fixture.form(api, three)
    const [, server] = await Promise.all(three.map((host) => serve(nodes[host])))
    await fixture.advance(10_000)
    return { ...nodes, serverOfB: server! }
  }
  const play = async (api: Api, host: string, listed: ReadonlyArray<string>) => {
    const keys = await (await fixture.boot(host, api, listed)).open()
    await serve(keys)
    await call(keys, old)
  }
  return { ...fixture, seen, reasons, serve, call, formServers, play }
}

const right = { twice: 0, failed: 0 }

describe("a key that starts on demand", () => {
  same("isn't started again by a new node that only knows one seed", right, async (api) => {
    const { call, formServers, play, run, seen } = await setUp()
    await run(call((await formServers(api)).a, old))
    await run(play(api, "new", ["a"]))
    return seen
  })

  same("runs once if all nodes start together, and call immediately", right, async (api) => {
    const { play, run, seen } = await setUp()
    await run(Promise.all(three.map((host) => play(api, host, three))))
    return seen
  })

  same("runs once while a node closes its server and serves again", right, async (api) => {
    const { call, formServers, run, seen, serve, sleep } = await setUp()
    const { a, b, serverOfB } = await formServers(api)
    await run(call(a, old))
    const again = async () => (await serverOfB.close(), await serve(b), call(b, old))
    await run(Promise.all([sleep(20).then(() => call(a, old)), again()]))
    return seen
  })

  for (const how of ["drops", "refuses"]) {
    same(`runs once, and new keys start elsewhere, while one link ${how} everything`, right, async (api) => {
      const { act, advance, call, formServers, heal, network, refuse, run, seen } = await setUp()
      const nodes = await formServers(api)
      const callFromAll = (keys: ReadonlyArray<string>) =>
        run(Promise.all(three.map((host) => call(nodes[host], keys, 5_000))))
      await callFromAll(old)
      await advance(1_000)
      if (how === "drops") act(network.blackhole(["a", "b"]))
      else refuse("a", "b")
      await callFromAll(old)
      await callFromAll(old)
      // The two ends can't reach each other's running keys.
      seen.failed = 0
      await callFromAll(keysOf("new"))
      heal()
      return seen
    })
  }

  same("runs once if it is first called just as a firewall begins to refuse a link", 0, async (api) => {
    const { advance, call, formServers, heal, refuse, run, seen } = await setUp()
    const { a, b } = await formServers(api)
    refuse("a", "b")
    const calls = []
    for (let step = 0; step < 50; step++) {
      calls.push(...[a, b].map((from) => call(from, keysOf(`new-${step}-`, 4), 2_000)))
      await advance(20)
    }
    await run(Promise.all(calls))
    heal()
    return seen.twice
  })

  same("starts again after it was idle, although a node with a broken link still lists it", right, async (api) => {
    const { act, advance, call, formServers, heal, network, run, seen } = await setUp()
    const { c } = await formServers(api)
    await run(call(c, old))
    act(network.blackhole(["a", "b"]))
    await advance(80_000)
    await run(call(c, old, 2_000))
    heal()
    return seen
  })

  same("starts although its two callers disagree about the servers", right, async (api) => {
    const { advance, call, form, heal, refuse, run, seen, serve } = await setUp(0)
    const { a, b, web1, web2 } = await form(api, ["a", "b", "web1", "web2"])
    await Promise.all([serve(a), serve(b)])
    refuse("web2", "a")
    await advance(15_000)
    for (const key of keysOf("new", 6)) await run(Promise.all([call(web2, [key], 2_000), call(web1, [key], 2_000)]))
    heal()
    return seen
  })

  same(
    "stops its older copy when a partition heals",
    [["replaced"], logged(/is also running on another node/)],
    async (api) => {
      const { act, advance, call, formServers, heal, logs, network, reasons, run } = await setUp()
      const { a, b } = await formServers(api)
      await run(call(a, old))
      act(network.partition([["a"]]))
      await advance(15_000)
      await run(call(b, old))
      heal()
      await advance(30_000)
      return [[...reasons], logs]
    }
  )
})
