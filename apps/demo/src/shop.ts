/** The app that each node of `--ui` runs: a small shop with calls, topics, a presence and jobs, and its own customers. */
import type { Cluster } from "@gc/node"
import { setTimeout } from "node:timers/promises"

export interface Role {
  /** A web server takes orders and chats, and a worker writes the invoices. */
  readonly kind: "web" | "worker"
  /** Whether the node fails a part of its checkouts, never reads a subscription, and blocks its event loop. */
  readonly isFaulty: boolean
}

/** Waits for about this many milliseconds, without keeping the process alive. */
const pause = (mean: number): Promise<void> => setTimeout(mean * (0.5 + Math.random()), undefined, { ref: false })

/** Repeats an action until the node leaves. Its pace rises and falls, as real traffic does. */
const repeat = (cluster: Cluster, perSecond: number, action: () => unknown): void => {
  let isLeaving = false
  cluster.once("leaving", () => (isLeaving = true))
  const step = (): void => {
    if (isLeaving) return
    // The failures are what the page is there to show.
    void Promise.resolve()
      .then(action)
      .catch(() => {})
    void pause(1_000 / perSecond / (1 + 0.3 * Math.sin(Date.now() / (2_000 + 100 * perSecond)))).then(step)
  }
  step()
}

const writeInvoices = (cluster: Cluster): void => {
  cluster.serve("invoice", () => pause(400))
  cluster.leader("outbox")
  const stock = cluster.topics("stock")
  repeat(cluster, 8, () => stock.publish("tea", { left: Math.floor(Math.random() * 100) }))
}

const serveCustomers = async (cluster: Cluster, isFaulty: boolean): Promise<void> => {
  cluster.serve("price", () => pause(2).then(() => ({ cents: 250 })))
  cluster.serve("checkout", async () => {
    await pause(80)
    if (isFaulty && Math.random() < 0.4) throw new Error("the payment provider rejected the API key")
  })
  cluster.schedule("digest", { cron: "* * * * *" }, () => pause(500))
  const chat = cluster.topics("chat")
  for (const subscription of [await chat.subscribe("room/red"), await cluster.topics("stock").subscribe("tea")]) {
    subscription.on("message", () => {})
  }
  const online = await cluster.presence("online")
  for (let user = Math.floor(20 + Math.random() * 20); user > 0; user--) online.publish(`user:${user}`, {})
  repeat(cluster, 20, () => cluster.call("price"))
  repeat(cluster, 6, () => cluster.call("checkout"))
  repeat(cluster, 0.7, () => cluster.call("invoice"))
  repeat(cluster, 10, () => chat.publish("room/red", { text: "hello" }))
  if (!isFaulty) return

  // Nothing reads this subscription, so it is full after a few seconds.
  await chat.subscribe("photos")
  repeat(cluster, 10, () => chat.publish("photos", { photo: "x".repeat(60_000) }))
  // This blocks the event loop as synchronous work would, but leaves the CPU to the other nodes.
  repeat(cluster, 0.2, () => Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 1_500))
}

export const runShop = async (cluster: Cluster, { isFaulty, kind }: Role): Promise<void> =>
  kind === "worker" ? writeInvoices(cluster) : serveCustomers(cluster, isFaulty)
