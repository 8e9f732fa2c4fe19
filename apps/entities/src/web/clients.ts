/** The clients of the auction house: for each auction a bidder, and a browser that watches it. */
import * as Effect from "effect/Effect"
import * as Fiber from "effect/Fiber"
import * as Schedule from "effect/Schedule"

interface Standing {
  readonly amount: number
  readonly bids: number
}

/** The observations of the clients of one auction. Its bidder bids 1, 2, 3 and so on. */
export interface Seen {
  readonly auction: string
  /** The duration of each bid with its repeats, in milliseconds. */
  readonly durations: Array<number>
  /** The last answer to a bid. */
  answered: Standing
  /** The last event in the browser. */
  watched: Standing
}

const bidInterval = "100 millis"

/** Sends a bid until it is answered, 60 times at most. */
const bid = (url: string, amount: number) =>
  Effect.tryPromise(async (signal) => {
    const body = JSON.stringify({ bidder: "rosa", amount })
    const response = await fetch(url, { method: "POST", body, signal })
    const text = await response.text()
    if (!response.ok) throw new Error(`status ${response.status}`)
    return JSON.parse(text) as Standing
  }).pipe(Effect.retry({ times: 59, schedule: Schedule.spaced(bidInterval) }))

/** Reads events as an `EventSource` does: it connects again when the response ends. */
const watch = (url: string, seen: Seen) =>
  Effect.tryPromise(async (signal) => {
    const { body } = await fetch(url, { signal })
    let rest = ""
    for await (const part of body?.pipeThrough(new TextDecoderStream()) ?? []) {
      const events = (rest + part).split("\n\n")
      rest = events.pop() ?? ""
      for (const event of events) {
        if (event.startsWith("event: heartbeat")) continue
        seen.watched = JSON.parse(event.slice(event.indexOf("{"))) as Standing
      }
    }
  }).pipe(Effect.ignore, Effect.andThen(Effect.sleep("500 millis")), Effect.forever)

/** Starts the clients of these auctions. `finish` waits for the bids in progress; the browsers stay until the scope closes. */
export const startClients = Effect.fnUntraced(function* (url: string, auctions: ReadonlyArray<string>) {
  const none = { amount: 0, bids: 0 }
  const all = auctions.map((auction): Seen => ({ auction, durations: [], answered: none, watched: none }))
  let isFinished = false
  const keepBidding = Effect.fnUntraced(function* (seen: Seen) {
    for (let amount = 1; !isFinished; amount++) {
      const startedAt = performance.now()
      const sent = bid(`${url}/auctions/${seen.auction}/bids`, amount)
      seen.answered = yield* Effect.orElseSucceed(sent, () => seen.answered)
      seen.durations.push(performance.now() - startedAt)
      yield* Effect.sleep(bidInterval)
    }
  })
  for (const seen of all) yield* Effect.forkScoped(watch(`${url}/auctions/${seen.auction}/events`, seen))
  const bidders = yield* Effect.forkScoped(Effect.forEach(all, keepBidding, { concurrency: "unbounded" }))
  const finish = Effect.suspend(() => {
    isFinished = true
    return Fiber.join(bidders)
  })
  return { all, finish }
})
