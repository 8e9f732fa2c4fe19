/**
 * An event target for `createPubSub` of GraphQL Yoga. With the `gapPayload` option, every resolver receives that payload
 * at a gap. Without it, the adapter ignores gaps.
 */
export function createEventTarget(topics, { gapPayload } = {}) {
  const controllers = new WeakMap()

  async function listen(topic, listener, signal) {
    const subscription = await topics.subscribe(topic, { signal })
    subscription.on("message", ({ message }) => listener({ detail: message }))
    if (gapPayload !== undefined) subscription.on("gap", () => listener({ detail: gapPayload }))
  }

  return {
    addEventListener(topic, listener) {
      const controller = new AbortController()
      controllers.set(listener, controller)
      listen(topic, listener, controller.signal).catch((error) => {
        if (!controller.signal.aborted) console.error(error)
      })
    },
    removeEventListener(_topic, listener) {
      controllers.get(listener)?.abort()
    },
    dispatchEvent({ type, detail }) {
      topics.publish(type, detail)
      return true
    }
  }
}
