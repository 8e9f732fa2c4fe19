/** Posts to a chat server through nginx while its three processes are replaced in turn. A test and the benchmark both run this. */
import type { Started } from "@gc/harness/start"
import { until } from "@gc/harness/until"
import { join } from "@gc/node"
import { Effect, Fiber, type Scope } from "effect"
import { readFileSync } from "node:fs"
import { Agent, request } from "node:http"
import { setTimeout as sleep } from "node:timers/promises"
import { sharedCookie } from "../../test/support/project.ts"
import { type App, startSite } from "./behindNginx.ts"

export interface Outcome {
  readonly sent: number
  /** The status or the error of each POST that didn't get 200. */
  readonly failures: ReadonlyArray<string>
  /** The POSTs that failed, or whose handler never ran. */
  readonly lost: number
  /** How often the counting node may have missed a run, as it does if it or a server stalls for seconds. */
  readonly gaps: number
  /** The POSTs whose handler ran more than once. */
  readonly repeated: number
  /** The POSTs for which nginx tried more than one server. */
  readonly passedOn: number
  readonly restarts: number
}

const clients = 8

/** One POST in this many takes longer to upload than a server drains. */
const slowShare = 100
const uploadTime = 3_500

/** The least time between two POSTs of a client, in milliseconds. It keeps a fast machine from sending many more than it has to. */
const pace = 15

/** Sends a POST, and returns its status or its error. */
const post = (agent: Agent, port: number, number: number): Promise<string> =>
  new Promise((resolve) => {
    const body = String(number)
    const headers = { "content-type": "text/plain", "content-length": body.length }
    const path = `/rooms/room-${number % clients}`
    const sending = request({ agent, headers, host: "127.0.0.1", method: "POST", path, port }, (response) =>
      response.resume().on("close", () => resolve(response.complete ? String(response.statusCode) : "cut off"))
    ).on("error", (error) => resolve(error.message))
    if (number % slowShare !== 0) return void sending.end(body)
    sending.write(body.slice(0, 1))
    setTimeout(() => sending.end(body.slice(1)), uploadTime)
  })

/** Joins the servers' cluster, and counts how often each text is published, which is how often its handler has run. */
const countRuns = Effect.fnUntraced(function* (epmdPort: number) {
  const configuration = {
    cluster: "chat",
    cookie: sharedCookie.GC_COOKIE,
    transport: { tcp: { host: "127.0.0.1", port: 0 } },
    discovery: { epmd: { port: epmdPort } }
  }
  const cluster = yield* Effect.acquireRelease(
    Effect.promise(() => join(configuration, { environment: false, signals: false })),
    (joined) => Effect.promise(() => joined.leave())
  )
  const runs = new Map<unknown, number>()
  const missed = { gaps: 0 }
  for (let room = 0; room < clients; room++) {
    const subscription = yield* Effect.promise(() => cluster.topics("feed").subscribe(`room-${room}`))
    subscription.on("message", ({ message }) => runs.set(message, (runs.get(message) ?? 0) + 1))
    subscription.on("gap", () => missed.gaps++)
  }
  return { cluster, missed, runs }
})

/** Keeps posting and deploying until `posts` have been sent and every server has been replaced. */
export const rollingDeploys = Effect.fnUntraced(function* (
  app: App,
  configuration: string,
  posts: number
): Effect.fn.Return<Outcome, never, Scope.Scope> {
  const { accessLog, epmdPort, port, ports, startServer } = yield* startSite(app, configuration)
  const { cluster, missed, runs } = yield* countRuns(epmdPort)
  const servers = yield* Effect.forEach(ports, startServer)
  const stop = Effect.fnUntraced(function* ({ child }: Started) {
    child.signal("SIGTERM")
    const { code, signal } = yield* Effect.promise(() => child.endWithin(60_000))
    // `Program.run` exits with 0, and `@gc/node` raises the signal again.
    if (code !== 0 && signal !== "SIGTERM") yield* Effect.die(child.problem("failed"))
  })

  const agent = new Agent({ keepAlive: true })
  const answers: Array<Promise<string>> = []
  let isOver = false
  yield* Effect.addFinalizer(() => Effect.sync(() => ((isOver = true), agent.destroy())))
  const keepPosting = async (): Promise<void> => {
    if (isOver) return
    const number = answers.length + 1
    const answer = post(agent, port, number)
    answers.push(answer)
    await Promise.all([sleep(pace), number % slowShare === 0 || answer])
    return keepPosting()
  }
  const posting = yield* Effect.forkChild(
    Effect.promise(() => Promise.all(Array.from({ length: clients }, keepPosting)))
  )

  let restarts = 0
  for (; restarts < ports.length || answers.length < posts; restarts++) {
    const index = restarts % ports.length
    yield* stop(servers[index] as Started)
    servers[index] = yield* startServer(ports[index] as number)
    yield* Effect.sleep("1 second")
  }
  isOver = true
  yield* Fiber.join(posting)
  const statuses = yield* Effect.promise(() => Promise.all(answers))

  // A node's last messages arrive before the news that it has left.
  yield* Effect.forEach(servers, stop, { concurrency: "unbounded" })
  yield* until("the servers have left", () => cluster.members.length === 1)
  return {
    sent: statuses.length,
    failures: statuses.filter((status) => status !== "200"),
    lost: statuses.filter((status, index) => status !== "200" || !runs.has(String(index + 1))).length,
    gaps: missed.gaps,
    repeated: [...runs.values()].filter((count) => count > 1).length,
    passedOn: readFileSync(accessLog, "utf8").match(/^POST .*,/gm)?.length ?? 0,
    restarts
  }
}, Effect.scoped)
