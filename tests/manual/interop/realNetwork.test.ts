/** Puts the manual's servers behind nginx, and lets their clients lose the network. Each machine is a network namespace. */
import { assert, describe, it } from "@effect/vitest"
import { Bridge } from "@gc/harness/bridge"
import { node } from "@gc/harness/Child"
import { inside, ip, makeNamespace, unavailable } from "@gc/harness/namespaces"
import { isFull, sized } from "@gc/harness/size"
import { start } from "@gc/harness/start"
import { until } from "@gc/harness/until"
import { Clock, Console, Effect } from "effect"
import { join } from "node:path"
import { beforeEach } from "vitest"
import { saveProject, sharedCookie } from "../test/support/project.ts"
import { chatServers, files, livePages, servers, type StreamingServer } from "./support/streamingServers.ts"

const host = "10.20.0.1"
const token = "a-token-for-the-live-page-of-a-test"
const env = {
  ...sharedCookie,
  GC_DISCOVERY_EPMD: "{}",
  GC_TRANSPORT_TCP_PORT: "0",
  PAGE_TOKEN: token,
  PORT: "3000"
}

/** Apart from the places of its files, nginx only has `proxy_pass`. */
const nginx = `user root; daemon off; master_process off; pid pid; events {}
  http {
    access_log off;
    ${["client_body", "proxy", "fastcgi", "uwsgi", "scgi"].map((each) => `${each}_temp_path ${each};`).join(" ")}
    server { listen 80; location / { proxy_pass http://127.0.0.1:3000; } }
  }`

/** Starts a program and nginx on one machine, and plugs a visitor's machine into the same switch. */
const startNetwork = Effect.fnUntraced(function* (program: string) {
  const [machine, visitor] = [yield* makeNamespace, yield* makeNamespace]
  const bridge = new Bridge(machine, [`${host}/24`])
  const port = bridge.plug(visitor, ["10.20.0.2/24"])
  const sockets = (...filter: ReadonlyArray<string>) => ip("netns", "exec", machine, "ss", "-Htn", ...filter)

  const cwd = yield* saveProject({ ...files, "nginx.conf": nginx })
  const GC_CLUSTER = program.startsWith("chat-server/") ? "chat" : "shop"
  const server = yield* start([...inside(machine), ...node(program)], { cwd, env: { ...env, GC_CLUSTER, HOME: cwd } })
  yield* start([...inside(machine), "nginx", "-p", cwd, "-c", join(cwd, "nginx.conf"), "-e", "stderr"])
  yield* until("both listen", () => [":80 ", ":3000 "].every((each) => sockets("-l").includes(each)), {
    interval: "200 millis",
    timeout: "1 minute",
    details: () => server.child.stdout + server.child.stderr
  })

  const script = (on: string, code: string) => start([...inside(on), ...node("--input-type=module", "--eval", code)])
  const connection = () => sockets("state", "established", "dst", "10.20.0.2")
  return {
    server,
    /** Runs a script on the visitor's machine. */
    visit: (code: string) => script(visitor, code),
    /** Sends a request on the server's own machine, again and again. */
    keepPosting: ([path, body]: readonly [string, string]) =>
      script(
        machine,
        `setInterval(() => fetch("http://127.0.0.1:3000${path}", { method: "POST", body: '${body}' }), 200)`
      ),
    /** Waits until the visitor has acknowledged everything, because TCP only sends keep-alive probes then. */
    untilQuiet: until("the connection is quiet", () => /^\d+\s+0\s/.test(connection()), { interval: "200 millis" }),
    limitRetransmissions: (count: number) =>
      ip("netns", "exec", machine, "sh", "-c", `echo ${count} > /proc/sys/net/ipv4/tcp_retries2`),
    /** Cuts the visitor off, and prints how long the server takes to give its connection up. */
    loseNetwork: Effect.gen(function* () {
      assert.notStrictEqual(connection(), "")
      bridge.unplug(port)
      const lostAt = yield* Clock.currentTimeMillis
      const timeout = sized("1 minute", "20 minutes")
      yield* until("the connection has ended", () => connection() === "", { interval: "500 millis", timeout })
      const seconds = Math.round(((yield* Clock.currentTimeMillis) - lostAt) / 1_000)
      if (isFull) yield* Console.log(`${program}: the connection ended after ${seconds} s`)
    })
  }
})

/** Lets the visitor follow the server's stream at this port, and waits until it delivers. */
const startFollowing = Effect.fnUntraced(function* ({ delivers, path, post, program }: StreamingServer, port: number) {
  const network = yield* startNetwork(program)
  const client = yield* network.visit(`import { get } from "node:http"
    const options = { agent: false, headers: { authorization: "Bearer ${token}" } }
    get("http://${host}:${port}${path}", options, (response) => response.pipe(process.stdout))`)
  const poster = post && (yield* network.keepPosting(post))
  yield* client.matched(delivers)
  return { ...network, client, poster }
})

/** Checks that the server lets go of a visitor who has lost the network, and stops listing them as online. */
const assertGoesOffline = Effect.fnUntraced(function* (
  { loseNetwork, server }: Effect.Success<ReturnType<typeof startNetwork>>,
  census: StreamingServer["census"]
) {
  if (census) yield* server.said(census[0])
  const from = server.child.stdout.length
  yield* loseNetwork
  if (census) yield* server.until("the visitor is offline", ({ stdout }) => stdout.includes(census[1], from))
  assert.isUndefined(server.child.outcome)
})

const reason = unavailable()
// In CI the tests always run, since a skipped test could go unnoticed.
beforeEach(({ skip }) => skip(reason !== undefined && process.env["CI"] === undefined, reason))

describe("behind nginx with its default settings", { concurrent: true }, () => {
  it.live.each([...servers, ...livePages])("a stream delivers: $name", (each) =>
    Effect.gen(function* () {
      const { client } = yield* startFollowing(each, 80)
      // A proxy also passes a message on once 4 KiB have followed it.
      if (each.post) assert.isBelow(client.child.stdout.length, 2_000)
    })
  )
})

describe("a visitor who loses the network", { concurrent: true, timeout: sized(240_000, 1_500_000) }, () => {
  it.live.each(chatServers)("goes offline although messages keep coming: $name", (each) =>
    Effect.gen(function* () {
      const network = yield* startFollowing(each, 3000)
      network.limitRetransmissions(sized(3, 15))
      yield* assertGoesOffline(network, each.census)
    })
  )

  // The other servers send heartbeats, so their streams are never quiet.
  const quietServers = servers.filter(({ census }) => census !== undefined)

  it.live.each(quietServers)("is disconnected from a quiet stream: $name", (each) =>
    Effect.gen(function* () {
      const { poster, ...network } = yield* startFollowing(each, 3000)
      yield* Effect.promise(async () => poster?.child.kill())
      // On a busy machine, a last message can still follow. This limit has no effect on a connection that stays quiet.
      network.limitRetransmissions(3)
      yield* network.untilQuiet
      yield* assertGoesOffline(network, each.census)
    })
  )

  it.live.each(["gateway/gateway.mjs", "gateway/gateway.ts"])("is disconnected from %s", (program) =>
    Effect.gen(function* () {
      const network = yield* startNetwork(program)
      const device = yield* network.visit(`import { connect } from "node:net"
        connect(3000, "${host}").on("data", (text) => process.stdout.write(text)).write("ada lamp\\n")`)
      yield* device.said("reload")
      yield* network.untilQuiet
      yield* assertGoesOffline(network, undefined)
    })
  )
})
