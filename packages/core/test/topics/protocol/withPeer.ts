import { Exchange } from "../../../src/topics/protocol/exchange.ts"
import { decodeFrame, encodeFrame, encodeMessage } from "../../../src/topics/protocol/frames.ts"
import { filterBytes, type Limits, limits } from "../../../src/topics/protocol/limits.ts"

/** An exchange with one peer, `b`, which the test plays. */
export const withPeer = (own: Partial<Limits> = {}) => {
  const clock = { now: 0 }
  const tasks: Array<() => void> = []
  const sent: Array<Uint8Array> = []
  const link = { hasRoom: true, resume: () => {} }
  const send = (_node: string, frame: Uint8Array, done: () => void) => {
    sent.push(frame)
    link.resume = done
    return link.hasRoom
  }
  const hurried: Array<string> = []
  const timers: Array<readonly [number, () => void]> = []
  const budget = { bytes: filterBytes }
  const exchange = new Exchange(
    {
      self: "a",
      now: () => clock.now,
      after: (millis, action) => void timers.push([millis, action]),
      nextTurn: (action) => void tasks.push(action),
      send,
      later: (_node, action) => void tasks.push(action),
      hurry: (node) => void hurried.push(node)
    },
    { ...limits, ...own },
    budget
  )
  exchange.onPeer("b", 7)
  const flush = () => {
    for (const task of tasks.splice(0)) task()
    return sent.splice(0).flatMap((bytes) => {
      const frame = decodeFrame(bytes)
      return frame.ok ? [frame.value] : []
    })
  }
  let number = 0
  const receive = (records: Array<Uint8Array>, head: object = {}) => {
    const length = records.reduce((sum, record) => sum + record.length, 22)
    const frame = encodeFrame({ pair: 7, previous: number, number: ++number, read: 1, ...head }, records, length)
    return exchange.receive("b", frame)
  }
  const events: Array<string> = []
  const subscribe = (topic: string) =>
    exchange.subscribe(topic, {
      onReady: () => void events.push("ready"),
      onMessage: (_from, payload) => void events.push(String(payload)),
      onGap: (from) => void events.push(`gap ${from}`)
    })
  const publish = (topic: string, text = "1") => exchange.publish(topic, message(topic, text))
  flush()
  /** Lets time pass until the next timer has fired. */
  const fireTimer = () => {
    const [millis, action] = timers.shift()!
    clock.now += millis
    action()
  }
  return { budget, fireTimer, timers, clock, exchange, events, flush, hurried, link, publish, receive, subscribe }
}

export const message = (topic: string, text = "1") => encodeMessage(Buffer.from(topic), text, text.length)
