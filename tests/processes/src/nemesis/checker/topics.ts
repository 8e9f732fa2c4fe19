/**
 * A subscription receives the messages of its topic at most once and in order, and a gap for those that it loses. After the faults,
 * messages arrive again.
 *
 * A process records its messages before it publishes them, and its subscriptions and gaps afterwards. A slow process can therefore only
 * make the history demand less than the guarantee does.
 */
import { type Delivery, type Id, slotOf } from "../history.ts"
import { type Court, perProcess, type Rule } from "./rule.ts"

/** What a subscription has had from one publisher. */
interface Account {
  /** The number of the last message that was published before `subscribe` resolved. */
  readonly before: number
  /** The number of the last message that has arrived, or 0. */
  received: number
  /** The number of the last message that was published before the latest gap, or 0. */
  reported: number
  /** Whether the latest event was a message, which shows that the node still counted on this publisher. */
  isInTouch: boolean
}

interface Subscription {
  readonly topic: string
  /** `undefined` until `subscribe` has resolved. */
  accounts: Map<Id, Account> | undefined
}

const newAccount = (before: number): Account => ({ before, received: 0, isInTouch: false, reported: 0 })

export const topics = ({ check, count, world }: Court): Rule => {
  const stateOf = perProcess(world, () => ({
    posted: 0,
    postedWhenHealed: 0,
    subscriptions: new Map<number, Subscription>()
  }))
  const accountOf = (accounts: Map<Id, Account>, publisher: Id): Account => {
    const account = accounts.get(publisher) ?? newAccount(0)
    accounts.set(publisher, account)
    return account
  }

  const onDelivery = (by: Id, at: number, [number, from, topic, n]: Delivery): void => {
    const who = `topics: subscription ${number} of ${by}`
    const subscription = stateOf(by).subscriptions.get(number)
    if (subscription?.accounts === undefined) return check(false, at, `${who} received a message, but is not open`)
    if (topic !== subscription.topic)
      return check(false, at, `${who} to ${subscription.topic} got a message of ${topic}`)
    const account = accountOf(subscription.accounts, from)
    const { before, received, reported } = account
    const { posted } = stateOf(from)
    check(n > received && n <= posted, at, `${who} received ${n} of ${from} after ${received}, of ${posted} published`)
    if (n > (received === 0 ? before : received) + 1) {
      count("losses of topics")
      check(n - 1 <= reported, at, `${who} lost ${n - 1} of ${from}, and received ${n} without a gap in between`)
    }
    account.received = Math.max(n, received)
    account.isInTouch = true
  }

  return {
    read: (line) => {
      switch (line.is) {
        case "healed":
          for (const state of world.live.map(({ id }) => stateOf(id))) {
            state.postedWhenHealed = state.posted
            for (const { accounts } of state.subscriptions.values()) {
              for (const id of accounts?.keys() ?? []) if (!world.processes.has(id)) accounts?.delete(id)
            }
          }
          return
        case "posted":
          stateOf(line.by).posted = line.n
          return
        case "subscribing":
          stateOf(line.by).subscriptions.set(line.subscription, { topic: line.topic, accounts: undefined })
          return
        case "subscribed": {
          const subscription = stateOf(line.by).subscriptions.get(line.subscription)
          const accounts = [...world.processes.keys()].map((id) => [id, newAccount(stateOf(id).posted)] as const)
          if (subscription !== undefined) subscription.accounts = new Map(accounts)
          return count("subscriptions to topics")
        }
        case "unsubscribed":
          stateOf(line.by).subscriptions.delete(line.subscription)
          return
        case "delivered":
          for (const delivery of line.all) onDelivery(line.by, line.at, delivery)
          return count("messages by topic", line.all.length)
        case "gap": {
          const accounts = stateOf(line.by).subscriptions.get(line.subscription)?.accounts
          // A gap names a node, so it stands for every process that has had this name.
          for (const id of world.processes.keys()) {
            if (accounts === undefined || slotOf(id) !== line.slot) continue
            const account = accountOf(accounts, id)
            account.reported = stateOf(id).posted
            account.isInTouch = false
          }
          return count("gaps of topics")
        }
      }
    },
    lacksAt: ({ id }) => {
      const subscriptions = [...stateOf(id).subscriptions]
      const accounts = subscriptions.flatMap(([, subscription]) => [...(subscription.accounts ?? [])])
      const isHeard = (publisher: Id): boolean =>
        accounts.some(([from, { received }]) => from === publisher && received > stateOf(from).postedWhenHealed)
      return [
        ...world.live.filter((peer) => !isHeard(peer.id)).map((peer) => `a message of ${peer.id} by topic`),
        // A node cannot report the last messages of a publisher that it did not know of, or had already given up on, when that died.
        ...accounts
          .filter(
            ([from, { isInTouch, received, reported }]) =>
              world.isDead(from) && isInTouch && Math.max(received, reported) < stateOf(from).posted
          )
          .map(([from]) => `a gap for the end of ${from}`),
        ...subscriptions
          .filter(([, each]) => each.accounts === undefined)
          .map(([n]) => `the start of subscription ${n}`)
      ]
    }
  }
}
