/** The text of configuration files, their values, and the variables of the environment. */
import * as Configuration from "@gc/core/Configuration"
import { plugin as dns } from "@gc/discovery-dns"
import { plugin as epmd } from "@gc/discovery-epmd"
import { plugin as gossip } from "@gc/discovery-gossip"
import { plugin as list } from "@gc/discovery-static"
import { plugin as tcp } from "@gc/transport-tcp"
import { plugin as ws } from "@gc/transport-ws"
import * as ConfigProvider from "effect/ConfigProvider"
import * as Effect from "effect/Effect"
import * as fc from "fast-check"
import { deepStrictEqual, ok } from "node:assert"
import { jsonc } from "../internals.ts"
import { accepted, parser, refused } from "../parser.ts"
import { few, hostWords, json, jsonWords, nodeName, port, word } from "../values.ts"

const plugins = { discovery: [dns, epmd, gossip, list], transport: [tcp, ws] }
const rows = Configuration.reference(plugins)

/** Options that name files are left out, so that no generated path is read. */
const namesFile = /file|tls|\bca\b|_ca\b|conf/i

/** Reading starts no discovery and no transport, and with a cookie it reads no file. */
const read = (given: object, env: Record<string, string>) => {
  if (namesFile.test(JSON.stringify([given, env]))) return refused
  return Configuration.read({ cookie: "a cookie for the fuzzer", ...given }, plugins).pipe(
    Effect.match({ onSuccess: () => accepted, onFailure: ({ message }) => (ok(message !== ""), refused) }),
    Effect.provideService(ConfigProvider.ConfigProvider, ConfigProvider.fromEnv({ env })),
    Effect.runSync
  )
}

const parseJson = (text: string): unknown => {
  try {
    return JSON.parse(text)
  } catch {
    return refused
  }
}

/** Sets the value at a path such as `transport.tcp.port`. */
const nest = (key: string, value: unknown): object =>
  key.split(".").reduceRight((inner, part) => ({ [part]: inner }), value) as object

const hostile = fc.oneof(
  json,
  fc.constantFrom("5 seconds", "-1 millis", "1e999 days", "Infinity", "", " ", "::", "a@b", 0, -1, 0.5, 65_536, 2 ** 53)
)
const option = fc.constantFrom(...rows.filter(({ key }) => !namesFile.test(key)))
const words = [...jsonWords, ...hostWords]
const baseAllocation = 16 * 2 ** 20

export const configuration = [
  parser({
    name: "jsonc",
    values: fc.tuple(json, fc.constantFrom("", " ", "/* a */", "\t// b\n")),
    encode: ([value, blank]) =>
      JSON.stringify(value, undefined, 1)
        .replaceAll("\n", `${blank}\n`)
        .replaceAll("\ufffd", String.raw`\ufffd`),
    decode: (input) => {
      const file = jsonc.readJsonc(input.toString())
      const plain = parseJson(input.toString())
      const isRefusedOnPurpose = file._tag === "Malformed" && /nested|damaged/.test(file.detail)
      const result = file._tag === "Value" ? JSON.stringify(file.value) : refused
      if (plain !== refused && !isRefusedOnPurpose) deepStrictEqual(result, JSON.stringify(plain), "JSON.parse differs")
      return result
    },
    expected: ([value]) => JSON.stringify(value),
    words: [...jsonWords, "/*", "*/", "//", "\n"]
  }),
  parser({
    name: "configuration",
    values: fc.tuple(word, nodeName, port, few(nodeName, 1), option, hostile),
    // A valid configuration, and one with any value for any option.
    encode: ([cluster, node, number, nodes, { key }, value]) =>
      JSON.stringify([
        { cluster, node, transport: { tcp: { port: number } }, discovery: { static: { nodes } } },
        { cluster, ...nest(key, value) }
      ]),
    decode: (input) => {
      const trees = parseJson(input.toString())
      if (!Array.isArray(trees)) return refused
      const results = trees.slice(0, 2).map((tree: unknown) => read(Object(tree) as object, {}))
      return results[0] ?? refused
    },
    expected: () => accepted,
    words,
    baseAllocation
  }),
  parser({
    name: "variables",
    values: fc.tuple(word, port, few(nodeName, 1), option, hostile),
    // Likewise, with an empty line between the two.
    encode: ([cluster, number, nodes, { environment }, value]) =>
      `GC_CLUSTER=${cluster}\nGC_TRANSPORT_TCP_PORT=${number}\nGC_DISCOVERY_STATIC_NODES=${nodes.join()}\n\n` +
      `GC_CLUSTER=a\n${environment}=${typeof value === "string" ? value : JSON.stringify(value)}`,
    decode: (input) =>
      input
        .toString()
        .split("\n\n", 2)
        .map((block) => {
          const lines = block.split("\n", 16).map((line) => line.split(/=(.*)/s, 2))
          return read({}, Object.fromEntries(lines.map(([name = "", value = ""]) => [name, value])))
        })[0],
    expected: () => accepted,
    words: [...words, "_", "=", "_0"],
    baseAllocation
  })
]
