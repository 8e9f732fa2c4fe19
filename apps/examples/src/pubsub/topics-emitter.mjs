/**
 * An mqemitter that reaches every process of the cluster, and that passes mqemitter's own test suite.
 *
 * The callback of `on` runs once the subscription is in place, and that of `emit` once the listeners in your own process
 * have finished. Messages travel in the format of `node:v8`, so a `Buffer` or a `Date` arrives intact. A message that a
 * process can't read, for example from a much newer Node.js, becomes a gap.
 */
import mqemitter from "mqemitter"
import { randomUUID } from "node:crypto"
import { deserialize, serialize } from "node:v8"

export function createEmitter(topics, options) {
  const emitter = mqemitter(options)
  const [on, emit, close] = [emitter.on, emitter.emit, emitter.close].map((method) => method.bind(emitter))
  const id = randomUUID()
  const gapFrom = (from) => ({ topic: "gc/gap", payload: { from } })

  function read({ from, message }) {
    try {
      const [sender, packet] = deserialize(message)
      return sender === id ? undefined : packet
    } catch {
      return gapFrom(from)
    }
  }

  const subscribed = topics.subscribe("all").then((subscription) => {
    subscription.on("gap", ({ from }) => emit(gapFrom(from)))
    return subscription.on("message", (event) => {
      const packet = read(event)
      if (packet !== undefined) emit(packet)
    })
  })
  subscribed.catch(console.error)

  emitter.on = (topic, listener, done = () => {}) => {
    subscribed.then(() => done(), done)
    return on(topic, listener)
  }
  emitter.emit = (packet, done = () => {}) => {
    let hasRoom
    try {
      if (typeof packet.topic !== "string") throw new TypeError("the message has no topic")
      hasRoom = emitter.closed || topics.publish("all", serialize([id, packet]))
    } catch (error) {
      done(error)
      return emitter
    }
    return emit(packet, hasRoom ? done : (error) => topics.drain().then(() => done(error), done))
  }
  emitter.close = (done = () => {}) =>
    close(() => subscribed.then((subscription) => subscription.close()).then(done, done))
  return emitter
}
