/** A node of `--ui`: joins the cluster, and runs the shop until it is told to leave. */
import { type Orders, send, work } from "@gc/harness/work"
import { type GcError, join } from "@gc/node"
import * as Effect from "effect/Effect"
import * as Queue from "effect/Queue"
import { type Role, runShop } from "./shop.ts"

/** The only order that a node gets before `leave`. */
export interface Join extends Role {
  readonly order: "join"
  readonly name: string
  readonly cookie: string
  readonly port: number
  readonly peers: ReadonlyArray<string>
}

/** A node reports this once it is running the shop. */
export interface Joined {
  readonly event: "joined"
}

const start = async ({ cookie, isFaulty, kind, name, peers, port }: Join) => {
  const cluster = await join(
    {
      cluster: "shop",
      node: `${name}@127.0.0.1`,
      cookie,
      appVersion: isFaulty ? "2.5.0" : "2.4.0",
      transport: { tcp: { host: "127.0.0.1", port } },
      discovery: { static: { nodes: peers } }
    },
    { environment: false, signals: false, settle: 0, log: () => {} }
  )
  await runShop(cluster, { isFaulty, kind })
  return cluster
}

work(
  Effect.fnUntraced(function* (orders: Orders<Join>) {
    const order = yield* Queue.take(orders)
    yield* Effect.acquireRelease(
      Effect.tryPromise({ try: () => start(order), catch: (error) => error as GcError }),
      (cluster) => Effect.promise(() => cluster.leave())
    )
    send({ event: "joined" } satisfies Joined)
    yield* Queue.take(orders)
  }),
  send
)
