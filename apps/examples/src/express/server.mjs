import { join } from "@gc/node"
import express from "express"

const cluster = await join({ cluster: "shop", transport: { tcp: { port: 0 } }, discovery: { epmd: {} } })
const news = cluster.channel("news")

news.on("message", ({ from, message }) => console.log(`${from}: ${message}`))

const app = express()
app.get("/", (_, response) => response.json(cluster.members.map(({ name }) => name)))
app.post("/:text", async ({ params }, response) => response.json(await news.broadcast(params.text)))
const server = app.listen(process.env.PORT, () => console.log(`http://localhost:${server.address().port}`))
