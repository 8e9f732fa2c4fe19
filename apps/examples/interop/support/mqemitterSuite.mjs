// Runs the suite that mqemitter ships against `topics-emitter.mjs`. The argument is a folder with that file and the libraries.
import { join } from "@gc/node"
import { createRequire } from "node:module"
import { after, test } from "node:test"
import { pathToFileURL } from "node:url"

const adapter = pathToFileURL(`${process.argv[2]}/topics-emitter.mjs`)
const { createEmitter } = await import(adapter.href)
const cluster = await join(undefined, { environment: false, signals: false, log: () => {} })
after(() => cluster.leave())

let emitters = 0
createRequire(adapter)("mqemitter/abstractTest.js")({
  test,
  builder: (options) => createEmitter(cluster.topics(`suite-${++emitters}`, { bytes: true }), options)
})
