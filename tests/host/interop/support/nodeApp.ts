/** The app with `@gc/node`. Its arguments are a configuration file and the port of its reports. */
import { report, startProbes } from "./probes.ts"
import { join } from "@gc/node"

const [file = "", port] = process.argv.slice(2)
const cluster = await join(file)
await cluster.presence("online")
const subscription = await cluster.topics("news").subscribe("all")
subscription.on("message", () => report.messages++)
setInterval(() => (report.members = cluster.members.length - 1), 100)
startProbes(Number(port))
