import { join } from "@gc/node"
import express from "express"
import { once } from "node:events"

const cluster = await join({
  cluster: "shop",
  transport: { tcp: { host: "127.0.0.1", port: 0 } },
  discovery: { epmd: {} }
})
const chat = cluster.topics("chat")
const reload = "event: reload\ndata: {}\n\n"
const heartbeat = "event: heartbeat\ndata: {}\n\n"
const app = express()

app.get("/rooms/:room", async ({ params }, response) => {
  if (response.closed) return
  const closed = new AbortController()
  const signal = AbortSignal.any([closed.signal, cluster.draining])
  response.on("close", () => closed.abort())

  let timer
  try {
    const subscription = await chat.subscribe(`room/${params.room}`, { signal })
    response.writeHead(200, {
      "content-type": "text/event-stream",
      "cache-control": "no-cache",
      "x-accel-buffering": "no"
    })
    response.write(reload)
    timer = setInterval(() => response.write(heartbeat), 5_000)
    for await (const event of subscription) {
      const chunk =
        event.type === "gap"
          ? reload
          : `data: ${JSON.stringify(event.message)}\n\n`
      if (!response.write(chunk)) await once(response, "drain", { signal })
    }
  } catch (error) {
    if (!signal.aborted) throw error
  } finally {
    clearInterval(timer)
  }
  response.end()
})

app.post("/rooms/:room/:text", ({ params }, response) => {
  const message = { id: crypto.randomUUID(), text: params.text }
  // Commit the message to your database here.
  chat.publish(`room/${params.room}`, message)
  response.sendStatus(204)
})

const server = app.listen(process.env.PORT, () =>
  console.log(`http://localhost:${server.address().port}`)
)
cluster.closeOnShutdown(server)
