/**
 * Each server lists the members of the cluster on GET, and publishes a message to all servers on POST. Start a second
 * server with PORT=3002 in another terminal.
 *
 *     PORT=3001 node server.cjs
 *     curl localhost:3001
 *     curl -X POST localhost:3002/hello
 */
const { join } = require("@gc/node")
const express = require("express")

join({ cluster: "shop", transport: { tcp: { port: 0 } }, discovery: { epmd: {} } }).then(async (cluster) => {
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
})
