import { roundRobin } from "@gc/harness/roundRobin"
import * as Effect from "effect/Effect"
import { assert, describe, it } from "vitest"
import { examined, isWell, node, portOf, run } from "./doctor/setUp.ts"

/** Examines a node whose only seed is a proxy in front of these nodes. */
const throughProxy = Effect.fnUntraced(function* (names: ReadonlyArray<string>, entry: (port: number) => string) {
  const nodes = yield* Effect.forEach(names, (name) => node(`${name}@127.0.0.1`))
  const proxy = yield* roundRobin
  proxy.forwardTo(nodes.map(portOf))
  const result = yield* examined({ discovery: { static: { nodes: [entry(proxy.port)] } } })
  isWell(result, "peer")
  return result.findings.filter(({ status, step }) => step === "peer" && status === "warning")
})

describe("doctor", () => {
  it.each([
    ["127.0.0.1", ["b", "c"]],
    ["localhost", ["b", "c", "d"]]
  ])("warns of a load balancer at %s in front of %j, and still succeeds", (host, names) =>
    run(
      Effect.gen(function* () {
        const warnings = yield* throughProxy(names, (port) => `${host}:${port}`)
        assert.deepStrictEqual(
          warnings.map(({ reason }) => reason),
          ["load_balancer"]
        )
        assert.match(warnings[0]!.detail, /\w@127.0.0.1 and \w@127.0.0.1 both answered at tcp:\/\/127.0.0.1:/)
      })
    )
  )

  it("does not warn of a port mapping in front of one node", () =>
    run(
      Effect.gen(function* () {
        assert.deepStrictEqual(yield* throughProxy(["b"], (port) => `127.0.0.1:${port}`), [])
      })
    ))
})
