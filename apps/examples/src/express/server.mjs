/**
 * Each server lists the members of the cluster on GET, and publishes a message to all servers on POST.
 *
 * Start one server like this and another with PORT=3002, and send the requests from a third terminal:
 *
 *     PORT=3001 node server.mjs
 *     curl localhost:3001
 *     curl -X POST localhost:3002/hello
 */
import { join } from "@gc/node"
import express from "express"

const cluster = await join({ cluster: "shop", transport: { tcp: { port: 0 } }, discovery: { epmd: {} } })
const news = cluster.topics("news")
const subscription = await news.subscribe("all")

subscription.on("message", ({ from, message }) => console.log(`${from}: ${message}`))

const app = express()
app.get("/", (_, response) => response.json(cluster.members.map(({ name }) => name)))
app.post("/:text", ({ params }, response) => {
  news.publish("all", params.text)
  response.sendStatus(204)
})
const server = app.listen(process.env.PORT, () => console.log(`http://localhost:${server.address().port}`))
