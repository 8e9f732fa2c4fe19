/** Runs the check of "Rotate the cookie" on clusters in which a node has missed the last restart. */
import { assert, describe, it } from "@effect/vitest"
import { node } from "@gc/harness/Child"
import { firstCodeIn } from "@gc/harness/markdown"
import { inside, ip, makeNamespace } from "@gc/harness/namespaces"
import { folder, start } from "@gc/harness/start"
import * as Effect from "effect/Effect"
import { readFileSync, writeFileSync } from "node:fs"
import { join } from "node:path"

const gcluster = node(new URL("../../../packages/cli/src/bin.ts", import.meta.url))
const page = readFileSync(new URL("../../../docs/deploy/security.md", import.meta.url), "utf8")
  .replaceAll("OLD", `hex:${"1a".repeat(32)}`)
  .replaceAll("NEW", `hex:${"2b".repeat(32)}`)
const [, secondList = "", lastList = ""] = page.match(/(?<=^\d\. `)\[.*?\]/gm) ?? []
const check = firstCodeIn(page, "sh", "gcluster members")

type Variables = Readonly<Record<string, string>>

const settings = { GC_CLUSTER: "shop", GC_TRANSPORT_TCP_HOST: "127.0.0.1", GC_TRANSPORT_TCP_PORT: "0" }

/** A machine that only has loopback, so that no beacon leaves it. */
const makeMachine = Effect.gen(function* () {
  const [namespace, home] = [yield* makeNamespace, yield* folder]
  ip("-n", namespace, "link", "set", "lo", "up")
  const run = (command: ReadonlyArray<string>, env: Variables) =>
    start([...inside(namespace), ...command], { cwd: home, env: { HOME: home, ...env }, ownGroup: true })

  const startNode = Effect.fnUntraced(function* (name: string, GC_COOKIE: string, env: Variables = {}) {
    const all = { ...settings, ...env, GC_NODE_NAME: `${name}@127.0.0.1`, GC_COOKIE }
    const started = yield* run([...gcluster, "start", "--json"], all)
    const [address] = yield* started.matched(/tls:\/\/127\.0\.0\.1:\d+(?=")/)
    return { address, sees: (other: string) => started.said(`"event":"up","node":"${other}@`) }
  })

  const expectLines = Effect.fnUntraced(function* (
    shell: string,
    env: Variables,
    expected: Array<string>,
    commands = check
  ) {
    const npx = `npx() { shift; '${gcluster.join("' '")}' "$@"; }`
    const { stderr, stdout } = yield* (yield* run([shell, "-c", `${npx}\n${commands}`], env)).ended
    assert.sameMembers(stdout.trim().split("\n"), expected, stdout + stderr)
  })

  return { home, startNode, expectLines }
})

describe("the manual's check after a rotation", { concurrent: true, timeout: 180_000 }, () => {
  it.live("names a late node that was found by gossip, even if the old cookie is mistyped", () =>
    Effect.gen(function* () {
      const { expectLines, startNode } = yield* makeMachine
      const gossip = { ...settings, GC_DISCOVERY_GOSSIP: '{ "multicastIf": ["127.0.0.1"] }' }
      const rotated = yield* startNode("rotated", lastList, gossip)
      const late = yield* startNode("late", secondList, gossip)
      yield* Effect.all([rotated.sees("late"), late.sees("rotated")])
      const lines = [`${rotated.address} refuses`, `${late.address} MAY ACCEPT`]
      yield* expectLines("bash", gossip, lines)
      yield* expectLines("bash", gossip, lines, check.replace("hex:1a", "hex:1b"))
    })
  )

  it.live("names the late nodes that aren't seeds, even if it can't reach one of them", () =>
    Effect.gen(function* () {
      const { expectLines, home, startNode } = yield* makeMachine
      const seed = yield* startNode("seed", lastList)
      const seeds = { GC_DISCOVERY_STATIC_NODES: seed.address }
      const late = yield* startNode("late", secondList, seeds)
      // gcluster tries the seed in place of this node, and that refusal must not count.
      const hidden = yield* startNode("hidden", secondList, { ...seeds, GC_TRANSPORT_TCP_ADVERTISE: "127.0.0.1:1" })
      yield* Effect.all([seed.sees("late"), seed.sees("hidden")])

      const file = { cluster: "shop", cookieFile: "shop.cookie", discovery: { static: { nodes: [seed.address] } } }
      writeFileSync(join(home, "gc.json"), JSON.stringify(file))
      writeFileSync(join(home, "shop.cookie"), lastList, { mode: 0o600 })
      yield* expectLines("zsh", { GC_CONFIG: "gc.json" }, [
        `${seed.address} refuses`,
        `${late.address} MAY ACCEPT`,
        `${hidden.address} MAY ACCEPT`
      ])
    })
  )
})
