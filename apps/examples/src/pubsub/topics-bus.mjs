/**
 * A bus for one store of BentoCache. At a gap, it clears the store's in-memory layer, including all its namespaces. It
 * does this only in the process that got the gap, and leaves a shared second layer alone.
 */
export async function createBus(topics, { store, prefix = "bentocache" }) {
  let busId, handler

  const subscription = await topics.subscribe(store)
  subscription.on("message", ({ message }) => {
    if (message.busId !== busId) handler?.(message.payload)
  })
  subscription.on("gap", () => handler?.({ type: "clear", keys: [], namespace: prefix }))

  const transport = {
    setId(id) {
      busId = id
      return transport
    },
    onReconnect() {},
    async publish(_channel, payload) {
      if (!topics.publish(store, { busId, payload })) await topics.drain()
    },
    async subscribe(_channel, onMessage) {
      handler = onMessage
    },
    async unsubscribe() {
      handler = undefined
    },
    async disconnect() {
      subscription.close()
    }
  }
  // gc queues messages while a link is broken, so BentoCache has nothing to retry.
  return {
    factory: () => transport,
    options: { retryQueue: { enabled: false, retryInterval: false } }
  }
}
