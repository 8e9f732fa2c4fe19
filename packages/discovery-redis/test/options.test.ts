import { assert, describe, it } from "@effect/vitest"
import { Discovery, type Source } from "@gc/core/Discovery"
import { TestConfiguration } from "@gc/testkit"
import * as Config from "effect/Config"
import * as ConfigProvider from "effect/ConfigProvider"
import * as Effect from "effect/Effect"
import * as Redacted from "effect/Redacted"
import * as Schema from "effect/Schema"
import * as Redis from "@gc/discovery-redis"

const plugins = { discovery: [Redis.plugin] }

const wrongUrls = [
  "rosa:6379",
  "http://rosa:6379",
  "redis://",
  "redis://u:hidden@rosa/x",
  "redis://:hidden@rosa:99999",
  "redis://:hidden%@rosa",
  "redis://:hidden@rosa?ssl=true",
  "redis://rosa/0?tls"
]

/** Returns the problems of a configuration file. */
const problemsOf = (redis: object) =>
  Effect.map(TestConfiguration.problems(TestConfiguration.fromFile(plugins, { discovery: { redis } })), (lines) =>
    lines.join("\n")
  )

const expectedUrl = "a Redacted URL such as redis://user:password@web-1:6379/0, or rediss:// for TLS"

it.effect.each(["ssl=false", "ssl=off", "tls=disabled"])("a redis:// URL may turn TLS off with %s", (query) =>
  Effect.map(Redis.make({ url: Redacted.make(`redis://rosa?${query}`) }), ({ name }) =>
    assert.strictEqual(name, "redis")
  )
)

describe("a wrong option", () => {
  it.effect.each<readonly [options: object, says: string]>([
    [{ uri: Redacted.make("redis://rosa") }, 'option "uri" is unknown: expected one of url, prefix'],
    [{ url: "redis://u:hidden@rosa" }, `option "url" is wrong: expected ${expectedUrl}`],
    [{ prefix: "" }, 'option "prefix" is "": expected a string'],
    [{ prefix: "x".repeat(65) }, "expected a string of 1 to 64 characters"],
    [{ lease: "900 millis" }, 'option "lease" is "900 millis": expected a duration from 1 second to 1 day'],
    [{ lease: "2 days" }, 'option "lease" is "2 days"'],
    [{ interval: "soon" }, 'option "interval" is "soon": expected a positive duration'],
    [{ timeout: 0 }, 'option "timeout" is 0: expected a positive duration']
  ])("is reported with its name and value: %j", ([options, says]) =>
    Effect.gen(function* () {
      const { message } = yield* Effect.flip(Redis.make(options))
      assert.include(message, says)
      assert.notInclude(message, "hidden")
    })
  )

  it.effect.each(wrongUrls)("is reported without its value if it is the url %s", (url) =>
    Effect.gen(function* () {
      const { message } = yield* Effect.flip(Redis.make({ url: Redacted.make(url) }))
      assert.include(message, `option "url" is wrong: expected ${expectedUrl}`)
      const said = yield* problemsOf({ url })
      assert.include(said, "discovery.redis.url")
      assert.include(said, "expected a URL such as redis://user:password@web-1:6379/0, or rediss:// for TLS")
      assert.notInclude(message + said, "hidden")
    })
  )

  it.effect("is reported by its key if it is in a file", () =>
    Effect.gen(function* () {
      const said = yield* problemsOf({ urll: "redis://rosa", prefix: "", lease: 1, interval: 0, timeout: "soon" })
      for (const part of [
        'did you mean "discovery.redis.url"?',
        'discovery.redis.prefix is "": expected a string of 1 to 64 characters',
        "discovery.redis.lease is 1: expected a duration from 1 second to 1 day",
        "discovery.redis.interval is 0: expected a positive duration",
        'discovery.redis.timeout is "soon": expected a positive duration'
      ]) {
        assert.include(said, part)
      }
    })
  )
})

describe("a configuration file", () => {
  it.effect("can be the example of the README", () =>
    Effect.gen(function* () {
      const readme = new URL("../README.md", import.meta.url)
      const { discoveries } = yield* TestConfiguration.fromFile(plugins, TestConfiguration.sample(readme))
      assert.deepStrictEqual(
        discoveries.map(({ key }) => key),
        ["redis"]
      )
    })
  )
})

/** Provides the environment of a source. */
const inEnvironment = <E>(source: Effect.Effect<Source, E>, env: Record<string, string>) =>
  Effect.provide(source, ConfigProvider.layer(ConfigProvider.fromEnv({ env })))

describe("the environment", () => {
  it.effect("has the URL of the server if the program does not", () =>
    Effect.gen(function* () {
      assert.strictEqual((yield* inEnvironment(Redis.make(), { REDIS_URL: "redis://:hidden@rosa" })).name, "redis")
      const { message } = yield* Effect.flip(inEnvironment(Redis.make(), { REDIS_URL: "http://:hidden@rosa" }))
      assert.include(message, 'option "REDIS_URL" is wrong: expected a URL such as redis://')
      assert.notInclude(message, "hidden")
    })
  )

  it.effect("can set the url of the plugin", () =>
    Effect.gen(function* () {
      const env = {
        GC_DISCOVERY_REDIS_URL: "rediss://:hidden@rosa/1",
        GC_DISCOVERY_REDIS_LEASE: "30 seconds"
      }
      const configuration = yield* TestConfiguration.fromEnvironment(plugins, env)
      const { name } = yield* Effect.provide(Discovery, TestConfiguration.discovery(configuration))
      assert.strictEqual(name, "redis")
      assert.notInclude(JSON.stringify(configuration), "hidden")
    })
  )

  it.effect("can set the url of layerConfig", () =>
    Effect.gen(function* () {
      const layer = Redis.layerConfig({
        url: Config.Redacted("REDIS_URL"),
        prefix: Config.schema(Schema.String, "REDIS_PREFIX")
      })
      const source = (env: Record<string, string>) => inEnvironment(Effect.provide(Discovery, layer), env)
      assert.strictEqual((yield* source({ REDIS_URL: "redis://rosa", REDIS_PREFIX: "a" })).name, "redis")
      assert.include((yield* Effect.flip(source({ REDIS_URL: "rosa", REDIS_PREFIX: "a" }))).message, 'option "url"')
      assert.include((yield* Effect.flip(source({ REDIS_URL: "redis://rosa" }))).message, "REDIS_PREFIX")
    })
  )
})
