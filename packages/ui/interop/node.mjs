/** Runs the node that the argument describes (see `NodeOptions`), until the process is asked to end. */
const options = JSON.parse(process.argv[2])
const { advertise, cookie, job, metadata, name, peers, port, presences = {}, schedule, version } = options
const { downAfter = "10 minutes", host = "127.0.0.1", redis } = options
const { join } = await import(options.library)

const cluster = await join(
  {
    cluster: "orders",
    ...(!options.isUnnamed && { node: `${name}@127.0.0.1` }),
    cookie,
    appVersion: version,
    metadata,
    detector: { heartbeat: "1 second", suspectAfter: "3 seconds", downAfter },
    transport: { tcp: { host, port, advertise } },
    discovery: redis ? { redis: { url: redis } } : { static: { nodes: peers.map((peer) => `tcp://${host}:${peer}`) } }
  },
  { settle: 0 }
)

if (options.drains) {
  // This timer stands for a server with open connections.
  setInterval(() => {}, 60_000)
  process.once("SIGTERM", () => process.once("SIGTERM", () => cluster.leave().then(() => process.exit())))
}

const printJobs = ({ metadata: entries, name: node }) =>
  process.stdout.write(`${node} has ${Object.keys(entries).join(" ")}\n`)
const countMembers = () => process.stdout.write(`${cluster.members.length} members\n`)
cluster.on("up", countMembers).on("down", countMembers)
cluster.on("up", printJobs).on("updated", printJobs)
countMembers()

for (const [each, keys] of Object.entries(presences)) {
  const presence = await cluster.presence(each)
  for (const key of keys) presence.publish(key, "personal data")
}
if (job !== undefined) cluster.leader(job, { settle: 0 })
if (options.failingJob !== undefined) {
  void cluster.leader(options.failingJob, { settle: 0 }).run(() => Promise.reject(new Error("personal data")))
}
if (schedule !== undefined) {
  // The run of this year never ends.
  const lastRun = () => Date.now() - 366 * 86_400_000
  cluster.schedule(schedule, { cron: "@yearly", catchUp: "400 days", settle: 0, lastRun }, () => new Promise(() => {}))
}

for (const [procedure, outcome] of Object.entries(options.serves ?? {})) {
  cluster.serve(procedure, () => {
    if (outcome === "throws") throw new Error("personal data")
  })
  setInterval(() => void cluster.call(procedure).catch(() => {}), 200)
}
if (options.calls !== undefined) setInterval(() => void cluster.call(options.calls).catch(() => {}), 200)
if (options.floods !== undefined) {
  const topics = cluster.topics(options.floods)
  // Nothing reads this subscription, which holds 4 MiB.
  await topics.subscribe("photos")
  setInterval(() => topics.publish("photos", "x".repeat(200_000)), 100)
}
