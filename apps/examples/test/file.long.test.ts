import { assert, describe, it } from "@effect/vitest"
import { freePort } from "@gc/harness/ports"
import { folder } from "@gc/harness/start"
import * as Effect from "effect/Effect"
import { writeFileSync } from "node:fs"
import { join } from "node:path"
import { run } from "./support/run.ts"

/** Writes the configuration file of a node, and starts it. */
const start = (place: string, node: string, port: number, settings: object) => {
  const file = join(place, `${node}.json`)
  const transport = { tcp: { host: "127.0.0.1", port } }
  writeFileSync(file, JSON.stringify({ cluster: "files", node: `${node}@127.0.0.1`, transport, ...settings }))
  return run("file", [file])
}

describe.concurrent("a node with a configuration file", () => {
  it.live("finds others by a custom discovery", () =>
    Effect.gen(function* () {
      const place = yield* folder
      const discovery = { "shared-folder": { folder: join(place, "nodes"), interval: 100 } }
      const nodes = yield* Effect.forEach(["a", "b", "c"], (node) => start(place, node, 0, { discovery }))
      for (const [index, node] of nodes.entries()) {
        const others = ["a", "b", "c"].toSpliced(index, 1)
        for (const name of others) yield* node.matched(new RegExp(` ${name}@127\\.0\\.0\\.1 is up`))
      }
      nodes[2]?.child.signal("SIGTERM")
      yield* nodes[0]?.matched(/ c@127\.0\.0\.1 has left/) ?? Effect.void
    })
  )

  it.live("queries its source only once if the refresh interval is infinite", () =>
    Effect.gen(function* () {
      const place = yield* folder
      const port = yield* Effect.promise(freePort)
      const discovery = { static: { nodes: [`a@127.0.0.1:${port}`] } }
      const first = yield* start(place, "a", port, {})
      yield* first.said("joined the cluster")
      const once = yield* start(place, "once", 0, { discovery, refresh_interval_ms: "infinity", peerExchange: false })
      const polling = yield* start(place, "polling", 0, { discovery, refreshInterval: 100, peerExchange: false })
      for (const node of [once, polling]) yield* node.matched(/ a@127\.0\.0\.1 is up/)
      first.child.signal("SIGKILL")
      for (const node of [once, polling]) yield* node.matched(/ a@127\.0\.0\.1 is down/)

      const second = yield* start(place, "a", port, { peerExchange: false })
      yield* second.matched(/ polling@127\.0\.0\.1 is up/)
      yield* Effect.sleep("2 seconds")
      assert.notInclude(second.child.stdout, "once@")
      assert.notMatch(once.child.stdout, /a@127\.0\.0\.1 is down[^]*a@127\.0\.0\.1 is up/)
      assert.match(polling.child.stdout, /a@127\.0\.0\.1 is down[^]*a@127\.0\.0\.1 is up/)
    })
  )

  it.live("fails if the file is missing, and reports all errors of an invalid file", () =>
    Effect.gen(function* () {
      const place = yield* folder
      const missing = yield* run("file", [join(place, "none.json")], { GC_COOKIE: "" })
      assert.strictEqual((yield* missing.ended).code, 1)
      assert.include(missing.child.stdout, "none.json cannot be read (it does not exist)")
      writeFileSync(join(place, "wrong.json"), '{ "clutser": "files", "transport": { "tcp": { "port": 70000 } } }')
      const wrong = yield* run("file", [join(place, "wrong.json")])
      assert.strictEqual((yield* wrong.ended).code, 1)
      for (const part of ['did you mean "cluster"', 'option "transport.tcp.port" is 70000'])
        assert.include(wrong.child.stdout, part)
    })
  )
})
