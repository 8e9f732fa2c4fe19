import { join } from "@gc/node"
import express from "express"
import { once } from "node:events"

const cluster = await join({
  cluster: "chat",
  transport: { tcp: { host: "127.0.0.1", port: 0 } },
  discovery: { epmd: {} }
})
const feed = cluster.topics("feed")
const online = await cluster.presence("online")
const counts = new Map()

cluster.serve("say", ({ room, text }) => {
  feed.publish(room, text)
  counts.set(room, (counts.get(room) ?? 0) + 1)
  return counts.get(room)
})

cluster.schedule("census", { cron: "*/10 * * * * *" }, () =>
  console.log(`users online: ${online.entries.length}`)
)

const app = express()

app.post(
  "/rooms/:room",
  express.text({ type: "*/*" }),
  async (request, response) => {
    const { room } = request.params
    const count = await cluster.call(
      "say",
      { room, text: request.body ?? "" },
      { key: room }
    )
    response.send(`message ${count}\n`)
  }
)

app.get("/rooms/:room/:user", async ({ params }, response) => {
  if (response.closed) return
  const entry = online.publish(params.user)
  const closed = new AbortController()
  const signal = AbortSignal.any([closed.signal, cluster.draining])
  response.on("close", () => {
    entry.end()
    closed.abort()
  })

  try {
    const subscription = await feed.subscribe(params.room, { signal })
    response.type("text").set("x-accel-buffering", "no").flushHeaders()
    for await (const event of subscription) {
      // As JSON, a user's text can't pass for a line of the server.
      const line =
        event.type === "gap" ? "(reload)" : JSON.stringify(event.message)
      if (!response.write(`${line}\n`))
        await once(response, "drain", { signal })
    }
  } catch (error) {
    if (!signal.aborted) throw error
  }
  response.end()
})

app.get("/ready", (_, response) =>
  response.sendStatus(cluster.isReady ? 200 : 503)
)

const server = app.listen(process.env.PORT ?? 3000, "127.0.0.1")
cluster.closeOnShutdown(server)
server.on("connection", (socket) => socket.setKeepAlive(true, 15_000))
await once(server, "listening")
console.log(`http://127.0.0.1:${server.address().port}`)
