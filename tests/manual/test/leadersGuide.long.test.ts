import { describe, it } from "@effect/vitest"
import { freePorts } from "@gc/harness/ports"
import { firstCodeIn, read, sectionIn } from "@gc/harness/markdown"
import { Effect } from "effect"
import { sharedCookie, startProject } from "./support/project.ts"

const section = sectionIn(read("docs/guides/leaders.md"), "## Call the leader")

/** Programs that keep asking the leader, and print its answers. */
const programs = {
  Effect: (port: number, peers: string) => `${firstCodeIn(section, "ts")}
    import { Cluster, Program } from "@gc/core"
    import * as Static from "@gc/discovery-static"
    import * as Tcp from "@gc/transport-tcp"
    import { Console, Option } from "effect"
    const layers = [Static.layer(${peers}), Tcp.layer({ host: "127.0.0.1", port: ${port} })]
    const AppLive = Layer.provide(Layer.merge(MailboxLive, Mailbox.layer), Layer.provide(Cluster.layer({ cluster: "shop" }), layers))
    const ask = Effect.flatMap(askLeader, (polls) => Console.log("polls", Option.getOrUndefined(polls)))
    Program.run(Effect.provide(Effect.forever(Effect.delay(ask, 200)), AppLive))`,
  "plain Node": (port: number, peers: string) => `
    import { join } from "@gc/node"
    const transport = { tcp: { host: "127.0.0.1", port: ${port} } }
    const cluster = await join({ cluster: "shop", transport, discovery: { static: { nodes: ${peers} } } })
    ${firstCodeIn(section, "js")}
    setInterval(() => askLeader().then((polls) => console.log("polls", polls), () => {}), 200).unref()`
}

describe("the guide's way to ask the leader", () => {
  it.live.each(["Effect", "plain Node"] as const)(
    "gets the answer of another node, and then of the next leader, with %s",
    (api) =>
      Effect.gen(function* () {
        const ports = yield* Effect.promise(() => freePorts(2))
        const peers = JSON.stringify(ports.map((port) => `127.0.0.1:${port}`))
        const run = (index: number) => startProject({ "main.ts": programs[api](ports[index]!, peers) }, sharedCookie)
        const leader = yield* run(0)
        yield* leader.matched(/^polls 2$/m)
        const other = yield* run(1)
        // Its own count is still 0.
        yield* other.matched(/^polls ([2-9]|\d\d+)$/m)
        leader.child.signal("SIGTERM")
        yield* other.matched(/^polls 1$/m)
      })
  )
})
