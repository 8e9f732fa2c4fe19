import { assert, it } from "@effect/vitest"
import { Discovery, Field, Plugin } from "@gc/core"
import { TestConfiguration } from "@gc/testkit"
import { Effect, Layer } from "effect"

// This stands for the plugin that your package exports.
const plugin = Plugin.discovery({
  key: "book",
  options: Field.struct({
    page: Field.integer({ description: "The page.", minimum: 1, maximum: 9 })
  }),
  layer: ({ page }) =>
    Layer.succeed(
      Discovery.Discovery,
      Discovery.poll({ name: `page ${page}`, lookup: () => Effect.succeed([]) })
    )
})
const plugins = { discovery: [plugin] }

it.effect("reads a file, and reports an invalid variable", () =>
  Effect.gen(function* () {
    const configuration = yield* TestConfiguration.fromFile(plugins, {
      discovery: { book: { page: 7 } }
    })
    const source = yield* Effect.provide(
      Discovery.Discovery,
      TestConfiguration.discovery(configuration)
    )
    assert.strictEqual(source.name, "page 7")

    const read = TestConfiguration.fromEnvironment(plugins, {
      GC_DISCOVERY_BOOK_PAGE: "10"
    })
    const [line = ""] = yield* TestConfiguration.problems(read)
    assert.match(line, /^GC_DISCOVERY_BOOK_PAGE.* is 10: expected /)
  })
)
