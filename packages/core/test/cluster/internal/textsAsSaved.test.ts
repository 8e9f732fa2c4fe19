import { assert, describe, it } from "@effect/vitest"
import type { Options } from "@gc/core/Cluster"
import * as Effect from "effect/Effect"
import { readOptions } from "../../../src/cluster/internal/options/readOptions.ts"
import { readSome } from "../../support/configurations.ts"

/** The forms in which editors, shells, Docker and Windows write a string. */
const forms: Readonly<Record<string, (text: string) => string>> = {
  "a newline": (text) => `${text}\n`,
  "the end of a line of Windows": (text) => `${text}\r\n`,
  blanks: (text) => `  ${text}\t`,
  "a byte-order mark": (text) => `\ufeff${text}`,
  quotes: (text) => `"${text}"`,
  "single quotes and a newline": (text) => `'${text}'\n`
}

const cookie = "correct horse battery staple"

const written = (form: (text: string) => string) => ({
  cluster: form("orders"),
  node: form("a@rosa"),
  appVersion: form("1.2"),
  metadata: { role: form("api") }
})

/** The options that a node uses. */
const meaning = (options: Options) =>
  Effect.map(readOptions(options), ({ appVersion, cluster, cookie, metadata, name }) => ({
    appVersion,
    cluster,
    cookies: cookie?.map((each) => each.cookie),
    metadata: { ...metadata },
    name
  }))

describe("whitespace or quotes around a configured string", () => {
  const expected: unknown = {
    appVersion: "1.2",
    cluster: "orders",
    cookies: [{ _tag: "Passphrase", text: cookie }],
    metadata: { role: "api" },
    name: "a@rosa"
  }

  it.effect.each(Object.entries(forms))("are ignored in options, files and variables: %s", ([, form]) =>
    Effect.gen(function* () {
      const given = { ...written(form), cookie: form(cookie) }
      assert.deepStrictEqual(yield* meaning(given), expected)
      const inFile = yield* readSome(JSON.stringify(given))
      assert.deepStrictEqual(yield* meaning(inFile.options), expected)
      const inVariables = yield* readSome(undefined, {
        env: {
          GC_CLUSTER: given.cluster,
          GC_NODE_NAME: given.node,
          GC_APP_VERSION: given.appVersion,
          GC_COOKIE: given.cookie,
          GC_METADATA: JSON.stringify(given.metadata)
        }
      })
      assert.deepStrictEqual(yield* meaning(inVariables.options), expected)
    })
  )
})
