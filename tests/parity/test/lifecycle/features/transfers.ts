/**
 * An app listens to a channel while a node sends rows on it, and closes the channel when it hears that the work is done. By then,
 * its listener has got all rows. Behind an asynchronous schema, it has got them once `close()` has resolved.
 *
 * The rows are few and small, and the sender awaits them, so they arrive before the news. The receiver uses `@gc/node` directly,
 * because every further promise in between would give gc more time.
 */
import type { Cluster } from "@gc/node"
import { slowSchema } from "../nodeApp.ts"
import type { Step } from "../plan.ts"
import type { Choice, Feature, Run, Scene } from "../scene.ts"

interface Transfer {
  readonly id: number
  readonly cluster: Cluster
  readonly sender: Run
  readonly sendRows: () => Promise<void>
  /** Closes the channel, either immediately or after an `await`. */
  readonly onNews: () => void
  readonly close: () => void
}

const requestOf = (id: number) => ({ id, behaviour: "slow", items: 0, work: 0 }) as const

const news = { number: 0, padding: "" }

export const transfers = (scene: Scene): Feature => {
  let lastId = 0

  /** The ways to learn that the work is done. Each prepares a transfer, and returns the function that starts it. */
  const endings: Record<string, (transfer: Transfer) => Promise<() => Promise<unknown>>> = {
    answer: async ({ close, cluster, id, sender, sendRows }) => {
      await sender.serve(`export${id}`, false, sendRows).ready
      return () => cluster.call(`export${id}`, requestOf(id)).then(close)
    },
    topic: async ({ cluster, id, onNews, sender, sendRows }) => {
      await sender.publish("done", news)
      const subscription = await cluster.topics<typeof news>("done").subscribe("done")
      subscription.on("message", ({ message }) => void (message.number === id && onNews()))
      await sender.subscribe("done", "listener", () => undefined).ready
      return () => sendRows().then(() => sender.publish("done", { ...news, number: id }))
    },
    request: async ({ cluster, id, onNews, sender, sendRows }) => {
      cluster.serve(`done${id}`, () => (onNews(), id))
      return () => sendRows().then(() => sender.call(`done${id}`, undefined, requestOf(id)).result)
    },
    channel: async ({ cluster, id, onNews, sender, sendRows }) => {
      cluster.channel(`done${id}`).on("message", onNews)
      return () => sendRows().then(() => sender.channel(`done${id}`, false).send(cluster.self.name, news))
    },
    left:
      async ({ cluster, onNews, sender, sendRows }) =>
      () => {
        cluster.on("left", ({ name }) => void (name === sender.name && onNews()))
        return sendRows().then(() => scene.leave(sender, () => sender.leave(true)))
      }
  }

  const prepare = async (run: Run, sender: Run, ending: string, { below, pick }: Choice) => {
    const [id, count] = [++lastId, pick([1, 3, 20, 40])]
    const [isTogether, isAwaited, isChecked, isRenewed] = [below(2) === 0, below(3) > 0, below(6) === 0, below(5) === 0]
    const name = `rows-${id}-`
    const channel = run.cluster.channel(name, { schema: isChecked ? slowSchema : undefined })
    const outlet = sender.channel(name, isChecked)
    let [got, isClosed] = [0, false]
    const listener = (): void => {
      scene.check(!isClosed, `a listener on ${run.name} got a row after close()`)
      got++
      if (isRenewed) channel.once("message", listener)
    }
    channel[isRenewed ? "once" : "on"]("message", listener)
    const sendRow = (number: number) => outlet.send(run.name, { number, padding: "" })
    const sendRows = async (): Promise<void> => {
      if (isTogether) await Promise.all(Array.from({ length: count }, (_, number) => sendRow(number)))
      else for (let number = 0; number < count; number++) await sendRow(number)
    }
    const close = (): void => {
      const check = (): void =>
        scene.check(
          got === count,
          `${run.name} (${run.api}) got ${got} of ${count} rows from ${sender.name} before the ${ending}`
        )
      if (!isChecked) check()
      void channel.close().then(() => {
        isClosed = true
        check()
      })
    }
    // Handlers and the listeners of topics run while the node reads, so gc only makes its promise for after an `await`.
    const onNews = isAwaited || ending === "topic" || ending === "request" ? () => queueMicrotask(close) : close
    const start = await endings[ending]({ id, cluster: run.cluster, sender, sendRows, onNews, close })
    return () => start().then(() => scene.until(`the ${ending} of a transfer`, () => isClosed))
  }

  /** Runs several transfers at once, so that their rows and news share a read. */
  const transfer = async (run: Run, { to }: Step, choice: Choice): Promise<void> => {
    if (run.cluster === undefined) return
    const sender = scene.places[to]
    const kinds = choice.pick([["answer"], ["topic"], ["answer", "topic", "request", "channel"]])
    const starts = []
    for (let left = 1 + choice.below(5); left > 0; left--)
      starts.push(await prepare(run, sender, choice.pick(kinds), choice))
    await Promise.all(starts.map((start) => start()))
  }

  const transferAndLeave = async (run: Run, { to }: Step, choice: Choice): Promise<void> => {
    if (run.cluster === undefined || scene.places[to] === run) return
    const start = await prepare(run, scene.places[to], "left", choice)
    await start()
    await scene.join(to)
  }

  return { verbs: { transfer, transferAndLeave } }
}
