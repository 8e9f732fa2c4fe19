// Runs the app with `@gc/node`.
import { join } from "@gc/node"
import { once } from "node:events"
import { setTimeout as sleep } from "node:timers/promises"
import { appOf, choose } from "./app.mjs"

export const start = async (settings, options, say, onReady) => {
  const { form, seeds, way } = settings
  const tcp = { host: "127.0.0.1", port: 0 }
  const cluster = await join({ ...options, transport: { tcp }, discovery: { static: { nodes: seeds } } })
  const topics = cluster.topics("events")
  const devices = await cluster.registry("devices")
  const gc = {
    isStopping: () => cluster.draining.aborted,
    send: (channel, node, id) => cluster.channel(channel).send(node, id),
    sendToAny: (channel, id) => cluster.channel(channel).send(choose(cluster.members), id),
    broadcast: (channel, id) => cluster.channel(channel).broadcast(id),
    publish: async (topic, message) => void topics.publish(topic, message),
    call: (name, id) => cluster.call(name, id),
    commandAny: (id) => devices.call(choose(cluster.members), id, { timeout: 10_000 }),
    waitUntil: (work) => cluster.waitUntil(work().then(report)),
    follow: async (topic, begin, isLast) => {
      const events = await topics.subscribe(topic)
      const read = async () => {
        for await (const { message } of events) if (await isLast(message)) return
        throw new Error("the subscription has ended")
      }
      await Promise.all([begin(), read()])
    }
  }
  const app = appOf(settings, gc, say)
  const report = (line) => void (line && say(...line))
  const read = async (source, handle) => {
    const each = async ({ from, message }) =>
      report(message === undefined ? ["gap", from] : await handle(message, from))
    if (form === "listener") source.on("message", each)
    else for await (const event of source) await each(event)
  }
  for (const [name, handle] of Object.entries(app.channels)) void read(cluster.channel(name), handle)
  for (const [topic, handle] of Object.entries(app.subscriptions)) void read(await topics.subscribe(topic), handle)
  for (const [name, handle] of Object.entries(app.procedures)) {
    cluster.serve(name, async (id) => (report(await handle(id)), "ok"))
  }
  for (const [key, handle] of Object.entries(app.holds)) {
    devices.hold(key, async (id, { signal }) => {
      const line = await handle(id)
      if (!signal.aborted) report(line)
      return "ok"
    })
  }
  for (const [name, begin] of Object.entries(app.jobs)) {
    void cluster.leader(name, { settle: 200 }).run(async ({ signal }) => {
      const end = begin()
      await once(signal, "abort")
      report(await end())
    })
  }
  for (const [name, run] of Object.entries(app.schedules)) {
    cluster.schedule(name, { cron: "* * * * * *", settle: 200 }, async (due) => report(await run(due)))
  }
  cluster.on("missed", (member) => say("gap", member.name)).on("down", (member) => say("down", member.name))
  if (way === "own handler") {
    process.once(
      "SIGTERM",
      () =>
        void sleep(settings.delay)
          .then(() => cluster.leave())
          .then(() => process.exit())
    )
  }
  onReady(cluster.self.addresses[0], app, gc, (count) => cluster.awaitMembers(count))
}
