import { join } from "@gc/node"
import express from "express"
import { EventEmitter, once } from "node:events"
import { DatabaseSync } from "node:sqlite"
import { setTimeout as sleep } from "node:timers/promises"

const cluster = await join({
  cluster: "shop",
  transport: { tcp: { host: "127.0.0.1", port: 0 } },
  discovery: { epmd: {} }
})
const runs = await cluster.registry("runs")
const database = new DatabaseSync("runs.db", { timeout: 5_000 })
database.exec("create table if not exists runs (id text primary key, tokens)")
const insert = database.prepare("insert into runs values (?, ?)")
const select = database.prepare("select tokens from runs where id = ?")

async function* model(signal) {
  for (let count = 1; count <= 100; count++) {
    yield await sleep(100, `${count} `, { signal })
  }
}

async function generate(id) {
  const tokens = []
  const changes = new EventEmitter().setMaxListeners(0)
  const stopped = new AbortController()
  let isSaved = false

  async function* follow(position, signal) {
    for (;;) {
      if (position < tokens.length) yield tokens[position++]
      else if (isSaved) return
      else await once(changes, "change", { signal })
    }
  }
  const handler = (input, { signal }) => {
    if (!input.stop) return follow(input.after, signal)
    stopped.abort()
    return tokens.length
  }
  using held = runs.hold(id, handler, { keepOnShutdown: true })

  try {
    for await (const token of model(stopped.signal)) {
      if (stopped.signal.aborted) break
      tokens.push(token)
      changes.emit("change")
    }
  } catch (error) {
    if (!stopped.signal.aborted) throw error
  }
  insert.run(id, JSON.stringify(tokens))
  isSaved = true
  changes.emit("change")
  held.close()
  if (!held.signal.aborted) await once(held.signal, "abort")
}

async function* tokensOf(id, after, signal) {
  try {
    const options = { wait: false, timeout: Infinity, signal }
    if (!select.get(id)) return yield* runs.stream(id, { after }, options)
  } catch (error) {
    if (error.code !== "notHeld" || !select.get(id)) throw error
  }
  yield* JSON.parse(select.get(id).tokens).slice(after)
}

const app = express()
app.use(express.static("public"))
app.param("id", (_, response, next, id) =>
  id.length === 36 ? next() : response.sendStatus(404)
)

app.post("/runs", (_, response) => {
  const id = crypto.randomUUID()
  cluster.waitUntil(generate(id))
  response.json(id)
})

app.post("/runs/:id/stop", async ({ params }, response) => {
  try {
    response.json(await runs.call(params.id, { stop: true }, { wait: false }))
  } catch (error) {
    if (error.code !== "notHeld") throw error
    response.sendStatus(404)
  }
})

app.get("/runs/:id", async ({ headers, params }, response) => {
  if (response.closed) return
  const closed = new AbortController()
  const { signal } = closed
  response.on("close", () => closed.abort())
  response.writeHead(200, {
    "content-type": "text/event-stream",
    "cache-control": "no-cache",
    "x-accel-buffering": "no"
  })
  response.write("retry: 500\n\n")

  let position = Math.max(0, parseInt(headers["last-event-id"]) || 0)
  try {
    for await (const token of tokensOf(params.id, position, signal)) {
      const chunk = `id: ${++position}\ndata: ${JSON.stringify(token)}\n\n`
      if (!response.write(chunk)) await once(response, "drain", { signal })
    }
    response.end("event: end\ndata: finished\n\n")
  } catch (error) {
    if (signal.aborted) return
    const isLost = error.code === "notHeld"
    if (!isLost) console.warn(error.message)
    const last = isLost ? "event: end\ndata: lost\n\n" : ": interrupted\n\n"
    response.write(last, () => response.destroy())
  }
})

app.get("/ready", (_, response) =>
  response.sendStatus(cluster.isReady ? 200 : 503)
)

const server = app.listen(process.env.PORT, () =>
  console.log(`http://localhost:${server.address().port}`)
)
cluster.closeOnShutdown(server, { closeTimeout: "1 minute" })
