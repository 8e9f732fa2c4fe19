// One process of a composed app, whose argument is its settings as JSON. A line on stdin makes it give work to the cluster, once it
// has that many members, and "rest" ends that.
import { createInterface } from "node:readline"
import { runLoads } from "./app.mjs"

const settings = JSON.parse(process.argv[2])
const { api, drainTimeout, name } = settings
// A busy machine must not get a process suspected.
const options = { cluster: "parity", node: `${name}@127.0.0.1`, detector: "wan", drainTimeout }
const say = (...words) => void process.stdout.write(`${words.join(" ")}\n`)

const { start } = await import(`./${api}.mjs`)
await start(settings, options, say, (address, app, gc, awaitMembers) => {
  let isResting = false
  const obey = async (line) => {
    isResting = line === "rest"
    if (isResting) return say("resting")
    await awaitMembers(Number(line))
    runLoads(app, { isStopping: () => isResting || gc.isStopping() })
  }
  createInterface({ input: process.stdin }).on("line", (line) => void obey(line))
  process.stdin.unref()
  say("ready", address)
})
