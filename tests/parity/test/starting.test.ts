import { Cluster, Configuration, Leader, Readiness, Topics } from "@gc/core"
import type { Configuration as NodeConfiguration } from "@gc/node"
import * as Tcp from "@gc/transport-tcp"
import { Context, Effect, Layer, Option, Schema } from "effect"
import { existsSync, mkdtempSync, rmSync, writeFileSync } from "node:fs"
import { tmpdir } from "node:os"
import { join } from "node:path"
import { inspect } from "node:util"
import { afterEach, beforeEach, describe, expect, vi } from "vitest"
import { simulate } from "./support/simulated.ts"
import { type Api, type Code, differs, logged, same } from "./support/situations.ts"
import {
  type App,
  cookie,
  discoveryOf,
  launch,
  memberCount,
  membersAfterDiscovery,
  plugins,
  start
} from "./support/sockets.ts"

let home = ""

beforeEach(() => {
  home = mkdtempSync(join(tmpdir(), "gc-parity-"))
  for (const name of ["HOME", "USERPROFILE"]) vi.stubEnv(name, home)
})

afterEach(() => {
  vi.useRealTimers()
  vi.unstubAllEnvs()
  vi.unstubAllGlobals()
  rmSync(home, { recursive: true })
})

const inHome = (name: string, text: string): string => {
  writeFileSync(join(home, name), text, { mode: 0o600 })
  return join(home, name)
}

/** A discovery that answers when the test says so. */
const gated = (seed: App) => {
  let answer = (): void => {}
  const answered = new Promise<ReadonlyArray<string>>((resolve) => (answer = () => resolve(seed.addresses)))
  return { answer, discovery: discoveryOf(() => answered) }
}

/** Starts a server, and returns the function that answers its health check. */
const healthCheck: Code<() => boolean> = {
  node: (cluster) => () => cluster.isReady,
  effect: Effect.gen(function* () {
    const server = Layer.effectContext(Effect.context<Readiness.Readiness>())
    const services = yield* Layer.build(Readiness.around(server, { drainDelay: 0 }))
    return () => Effect.runSync(Context.get(services, Readiness.Readiness).isReady)
  })
}

/** Makes the node a candidate, and returns the function that asks whether it is the leader. */
const candidateFor = (job: string): Code<() => Promise<boolean>> => ({
  node: (cluster) => {
    const leader = cluster.leader(job, { settle: 100 })
    return () => leader.check()
  },
  effect: Effect.map(Leader.make(job, { settle: 100 }), (leader) => () => Effect.runPromise(leader.isSelf))
})
const candidate = candidateFor("mail")

describe("a node whose only peer refuses its cookie", () => {
  const stranger = { options: { cookie: `hex:${"0b".repeat(32)}` } }
  const heldBack = { before: false, after: true, logs: logged(/the job mail is not starting, because .* cookie/) }

  describe.each(["has a member", "finds that peer gone"])("until it %s", (remedy) => {
    same("doesn't become the leader", heldBack, async (api) => {
      const peer = await start(api, [], stranger)
      const seeds = [peer]
      const app = await start(api, seeds, { options: { cookie, refreshInterval: 50 } })
      await app.on(membersAfterDiscovery)
      const leads = await app.on(candidate)
      const before = await leads()
      if (remedy === "has a member") await start(api, [app])
      else await seeds.pop()?.stop()
      return { before, after: await vi.waitUntil(leads, 20_000), logs: app.logs }
    })
  })

  same("becomes the leader if it was ready before it met that peer", true, async (api) => {
    const seeds: Array<App> = []
    const app = await start(api, seeds, { options: { cookie, refreshInterval: 50 } })
    await vi.waitUntil(await app.on(healthCheck), 20_000)
    seeds.push(await start(api, [], stranger))
    await vi.waitUntil(() => app.logs.some((line) => line.includes("wrong_cookie")), 20_000)
    return (await app.on(candidate))()
  })

  same("starts a further job if it has led one before it met that peer", true, async (api) => {
    const seeds: Array<App> = []
    const app = await start(api, seeds, { options: { cookie, refreshInterval: 50 } })
    await vi.waitUntil(await app.on(candidateFor("reports")), 20_000)
    seeds.push(await start(api, [], stranger))
    await vi.waitUntil(() => app.logs.some((line) => line.includes("wrong_cookie")), 20_000)
    return (await app.on(candidate))()
  })
})

describe("GC_CLUSTER", () => {
  const outcomeOf = (starting: Promise<App>): Promise<string> => starting.then(() => "joined", String)
  const fromFile = (api: Api, cluster: string): Promise<App> => {
    const configuration = { cluster, cookie, transport: { tcp: { host: "127.0.0.1", port: 0 } } }
    const path = inHome(`${cluster}.json`, JSON.stringify(configuration))
    return launch(api, { node: [path], effect: Cluster.layerFile(path, plugins) })
  }

  differs(
    "with another name in the code",
    {
      node: "joined",
      effect: expect.stringMatching(/"cluster" is "parity".*GC_CLUSTER.*"preview"/),
      because: "variables override a configuration, but not the options of Cluster.layer"
    },
    (api) => {
      vi.stubEnv("GC_CLUSTER", "preview")
      return outcomeOf(start(api))
    }
  )

  same("can repeat the name in the code", "joined", (api) => {
    vi.stubEnv("GC_CLUSTER", "'parity' ")
    return outcomeOf(start(api))
  })

  const merged = expect.stringMatching(/GC_CLUSTER.*"shop" and "billing"/)
  same("doesn't merge two clusters while both are in one process", [merged, "joined"], async (api) => {
    vi.stubEnv("GC_CLUSTER", "preview")
    const ofShop = [await fromFile(api, "shop"), await fromFile(api, "shop")]
    const beside = await outcomeOf(fromFile(api, "billing"))
    for (const app of ofShop) await app.stop()
    return [beside, await outcomeOf(fromFile(api, "billing"))]
  })
})

describe("starting a node", () => {
  class Feed extends Topics.Service<Feed>()("Feed", { name: "feed", schema: Schema.String }) {}

  same("an app's own code starts after the node has met its peers", 2, async (api) => {
    const app = await start(api, [await start(api)])
    return app.on({ node: memberCount.node, effect: Effect.provide(memberCount.effect, Feed.layer) })
  })

  differs(
    "whether a node that uses no feature waits for its peers",
    { node: 2, effect: 1, because: "a test with TestClock would hang if Cluster.layer itself waited" },
    async (api) => (await start(api, [await start(api)])).on(memberCount)
  )

  same("a server is only ready once it has met its peers", { before: false, members: 2 }, async (api) => {
    const { answer, discovery } = gated(await start(api))
    const app = await start(api, [], { discovery, settle: 0 })
    const isReady = await app.on(healthCheck)
    const before = isReady()
    answer()
    await vi.waitUntil(isReady, 40_000)
    return { before, members: await app.on(memberCount) }
  })

  same("a server stops being ready when its node begins to leave", [true, false], async (api) => {
    const net = await simulate(api, ["a", "b"])
    const isReady = await net.on("a", healthCheck)
    await net.advance(1)
    const before = isReady()
    await net.start("a", { node: (cluster) => cluster.leave(), effect: Cluster.Cluster.use(({ leave }) => leave) })
    return [before, isReady()]
  })

  same("the admit option keeps a rejected node out of the cluster", 1, async (api) => {
    const seed = await start(api, [], { admit: () => false })
    return (await start(api, [seed])).on(membersAfterDiscovery)
  })
})

describe("the environment", () => {
  const meetsWithVariable = async (api: Api, name: string, value: string): Promise<unknown> => {
    const seed = await start(api)
    vi.stubEnv(name, value)
    const app = await start(api, [seed], { options: {} })
    return {
      members: await app.on(membersAfterDiscovery),
      hasFile: existsSync(join(home, ".gc.cookie")),
      logs: app.logs
    }
  }
  const met = { members: 2, hasFile: false, logs: [] }

  same("GC_COOKIE is the cookie", met, (api) => meetsWithVariable(api, "GC_COOKIE", cookie))

  same("GC_COOKIE_FILE names the cookie", met, (api) =>
    meetsWithVariable(api, "GC_COOKIE_FILE", inHome("secret", cookie))
  )

  for (const [text, reason] of [
    ["${CLUSTER_COOKIE}", "placeholder"],
    ["@Microsoft.KeyVault(VaultName=shop;SecretName=cluster)", "reference to a secret"],
    ["/run/secrets/cluster", "path of a file"]
  ] as const) {
    const inList = (): string => JSON.stringify([{ label: "k1", cookie: text }])
    same(
      `the cookie ${text} is an error in every place`,
      Array(6).fill(expect.stringContaining(reason)),
      async (api) => {
        const startWith = (options: object) => start(api, [], { options }).catch(String)
        const errors = [
          await startWith({ cookie: text }),
          await startWith({ cookie: JSON.parse(inList()) }),
          await startWith({ cookieFile: inHome("secret", inList()) })
        ]
        inHome(".gc.cookie", text)
        errors.push(await startWith({}))
        for (const value of [text, inList()]) {
          vi.stubEnv("GC_COOKIE", value)
          errors.push(await startWith({}))
        }
        return errors
      }
    )
  }

  same("a placeholder in the cluster's name is an error", expect.stringMatching(/"cluster".*placeholder/), (api) =>
    start(api, [], { options: { cookie, cluster: "shop-$(PREVIEW)" } }).catch(String)
  )

  same("a secret in place of a path isn't printed", [], async (api) => {
    const secret = "vK3mQ8xT2pLr9WzB5nHc7JdY"
    const launchFrom = (path: string) => launch(api, { node: [path], effect: Cluster.layerFile(path, plugins) })
    const attempts = [
      () => launchFrom(secret),
      () => launchFrom(JSON.stringify({ cluster: "parity", cookie: secret })),
      () => start(api, [], { options: { cookieFile: `/${secret}` } }),
      () => start(api, [], { options: { cookieFile: [{ label: "k1", cookie: secret }] as never } }),
      () => (vi.stubEnv("GC_COOKIE_FILE", secret), start(api, [], { options: {} }))
    ]
    const outcomes: Array<string> = []
    for (const attempt of attempts) {
      outcomes.push(
        await attempt().then(
          () => `started with ${secret}`,
          (error) => `${error} ${inspect(error, { depth: 9 })}`
        )
      )
    }
    return outcomes.filter((outcome) => outcome.includes(secret))
  })

  same("a missing file is an error if no variable is set", expect.stringMatching(/gc\.json.*does not exist/), (api) => {
    const path = join(home, "gc.json")
    return launch(api, { node: [path], effect: Cluster.layerFile(path, plugins) }).catch(String)
  })

  same("a node whose only peer refuses its cookie isn't ready until it has a member", [false, true], async (api) => {
    const app = await start(api, [await start(api, [], { options: { cookie: `hex:${"0b".repeat(32)}` } })])
    const isReady = await app.on(healthCheck)
    // The health check waits for discovery too, so the second wait ends after it.
    await app.on(membersAfterDiscovery)
    await app.on(membersAfterDiscovery)
    const before = isReady()
    await start(api, [app])
    return [before, await vi.waitUntil(isReady, 40_000)]
  })

  same("an invalid GC_COOKIE is an error", expect.stringContaining('"GC_COOKIE"'), (api) => {
    vi.stubEnv("GC_COOKIE", "too short")
    return start(api, [], { options: {} }).catch(String)
  })

  same("GC_COOKIE wins if ~/.gc.cookie has another cookie", { uses: "the variable", logs: [] }, async (api) => {
    inHome(".gc.cookie", cookie)
    vi.stubEnv("GC_COOKIE", `hex:${"0b".repeat(32)}`)
    const app = await start(api, [], { options: {} })
    const logs = [...app.logs]
    vi.stubEnv("GC_COOKIE", undefined)
    const members = await (await start(api, [app])).on(membersAfterDiscovery)
    return { uses: members === 2 ? "the file" : "the variable", logs }
  })

  differs(
    "whether other variables override options in the code",
    {
      node: "web@127.0.0.1",
      effect: expect.stringMatching(/^node-/),
      because: "Cluster.layer gets its transport and discovery as layers, and layerEnvironment exists for variables"
    },
    async (api) => {
      vi.stubEnv("GC_NODE_NAME", "web@127.0.0.1")
      return (await start(api)).name
    }
  )

  same("variables override a configuration file", "web@127.0.0.1", async (api) => {
    vi.stubEnv("GC_NODE_NAME", "web@127.0.0.1")
    const transport = { tcp: { host: "127.0.0.1", port: 0 } }
    const file = inHome("gc.json", JSON.stringify({ cluster: "parity", node: "a@127.0.0.1", cookie, transport }))
    return (await launch(api, { node: [file], effect: Cluster.layerFile(file, plugins) })).name
  })

  same(
    "a node without any configuration runs on its own, and warns",
    { name: "nonode@nohost", logs: logged(/^running without a cluster/) },
    async (api) => {
      const { logs, name } = await launch(api, { node: [], effect: Cluster.layerEnvironment(plugins) })
      return { name, logs }
    }
  )
})

describe("a second node in one process", () => {
  beforeEach(() => {
    vi.stubEnv("NODE_ENV", "production")
    vi.stubGlobal(Symbol.for("@gc/core/ownNodes"), undefined)
  })

  const warning = expect.stringMatching(/^this process has already joined the cluster "parity" as node-/)

  same("causes one warning", [[], [warning], []], async (api) =>
    [await start(api), await start(api), await start(api)].map(({ logs }) => logs)
  )

  same("causes a warning even if the other API has started the first node", [warning], async (api) => {
    await start(api === "node" ? "effect" : "node")
    return (await start(api)).logs
  })

  same(
    "causes no warning if it has a name, joins another cluster, starts after a leave or runs in a test",
    [],
    async (api) => {
      await (await start(api)).stop()
      const apps = [
        await start(api),
        await start(api, [], { options: { cookie, node: "b@127.0.0.1" } }),
        await start(api, [], { options: { cookie, cluster: "other" } })
      ]
      vi.stubEnv("NODE_ENV", "test")
      return [...apps, await start(api)].flatMap(({ logs }) => logs)
    }
  )

  same(
    "is told which node has its port",
    expect.stringMatching(/has already joined as node-.*listening on the port/),
    async (api) => {
      const port = Number((await start(api)).addresses[0]?.split(":").at(-1))
      return start(api, [], { port }).catch(String)
    }
  )

  differs(
    "reloading a module",
    {
      node: [],
      effect: [expect.stringMatching(/create the Cluster layer once/)],
      because: "only join() has the replace option, whereas an Effect app disposes of its runtime"
    },
    async (api) => {
      await start(api, [], { replace: home })
      return (await start(api, [], { replace: home })).logs
    }
  )
})

describe("a discovery that hangs while it closes", () => {
  /** Stops an app, and returns what it has done 6 seconds after its discovery began to close. */
  const stopWith = async (starting: (discovery: ReturnType<typeof discoveryOf>) => Promise<App>): Promise<unknown> => {
    let [onClosing, release] = [(): void => {}, (): void => {}]
    const closing = new Promise<void>((resolve) => (onClosing = resolve))
    const released = new Promise<void>((resolve) => (release = resolve))
    const app = await starting(
      discoveryOf(
        async () => [],
        Effect.promise(() => (onClosing(), released))
      )
    )
    vi.useFakeTimers({ toFake: ["setTimeout", "clearTimeout"], shouldClearNativeTimers: true })
    let hasStopped = false
    void app.stop().then(() => (hasStopped = true))
    await closing
    await vi.advanceTimersByTimeAsync(6_000)
    const outcome = { hasStopped, logs: [...app.logs] }
    release()
    return outcome
  }
  const abandoned = { hasStopped: true, logs: [expect.stringMatching(/has not closed within 5 s/)] }

  same("is abandoned if a configuration names it", abandoned, (api) =>
    stopWith(({ plugin }) => {
      const transport = { tcp: { host: "127.0.0.1", port: 0 } }
      const configuration = { cluster: "parity", cookie, transport, discovery: { own: {} } }
      const reading = Configuration.read(configuration, { discovery: [plugin], transport: [Tcp.plugin] })
      const effect = Layer.unwrap(Effect.map(reading, (found) => Configuration.layer(Option.getOrThrow(found))))
      return launch(api, { node: [configuration as NodeConfiguration, { plugins: [plugin] }], effect })
    })
  )

  differs(
    "whether it is abandoned if the code provides it",
    {
      node: abandoned,
      effect: { hasStopped: false, logs: [] },
      because: "a layer that an app provides to Cluster.layer belongs to the app, and Effect closes it"
    },
    (api) => stopWith((discovery) => start(api, [], { discovery }))
  )
})

describe("a configuration file beside environment variables", () => {
  const logsWith = async (api: Api, path: string | undefined) => {
    vi.stubEnv("GC_CLUSTER", "parity")
    vi.stubEnv("GC_TRANSPORT_TCP", '{ "host": "127.0.0.1", "port": 0 }')
    vi.stubEnv("GC_DISCOVERY_STATIC", '{ "nodes": [] }')
    const effect = path === undefined ? Cluster.layerEnvironment(plugins) : Cluster.layerFile(path, plugins)
    return (await launch(api, { node: [path], effect })).logs
  }

  same("causes one warning if it is missing", [expect.stringMatching(/gc\.json.*join\(\).*layerEnvironment/)], (api) =>
    logsWith(api, join(home, "gc.json"))
  )

  same("causes no warning if it is blank", [], (api) => logsWith(api, inHome("gc.json", " \n")))

  same("isn't missed if the app names none", [], (api) => logsWith(api, undefined))
})
