import { CallError } from "@gc/node"
import { randomUUID } from "node:crypto"
import { setTimeout as sleep } from "node:timers/promises"
import { aborted } from "node:util"

export async function openDevices(cluster) {
  const holders = await cluster.presence("devices")
  const held = new Map()
  const byAge = (a, b) => b.value - a.value || (a.node < b.node ? -1 : 1)
  const newest = (device) => holders.get(device).toSorted(byAge)[0]

  holders.on("change", (changes) => {
    for (const { key } of changes)
      if (newest(key)?.node !== cluster.self.name) held.get(key)?.close()
  })
  cluster.serve("command", ({ device, id, text }, { signal }) =>
    held.get(device)?.ask(id, text, signal)
  )

  function hold(device, connection) {
    // This outranks the known entries, even if this server's clock is behind.
    const since = Math.max(Date.now(), (newest(device)?.value ?? 0) + 1)
    const entry = holders.publish(device, since)
    const { error } = entry
    if (error) {
      entry.end()
      throw error
    }
    held.get(device)?.close()
    held.set(device, connection)
    return () => {
      entry.end()
      if (held.get(device) === connection) held.delete(device)
    }
  }

  async function send(device, text, signal) {
    const input = { device, id: randomUUID(), text }
    // Back off, so that many waiting commands don't keep the server busy.
    const pause = (tries) => sleep(Math.min(100 * 2 ** tries, 1_000))
    for (let tries = 0; !signal.aborted; await pause(tries++)) {
      const node = newest(device)?.node
      if (node === undefined) continue
      try {
        const answer = await cluster.call("command", input, { node, signal })
        if (answer !== undefined) return answer
      } catch (error) {
        if (!(error instanceof CallError)) throw error
        if (["unsendable", "unreadable"].includes(error.code)) throw error
        if (!error.retryable && !error.mayHaveRun) throw error
      }
    }
    throw signal.reason
  }

  // Each command waits for the previous one, which it could otherwise overtake.
  const latest = new Map()
  function command(device, text, signal = AbortSignal.timeout(15_000)) {
    const previous = latest.get(device)
    const turn = previous && Promise.race([previous, aborted(signal, previous)])
    const answer = Promise.resolve(turn).then(() => send(device, text, signal))
    const ended = Promise.allSettled([previous, answer]).then(() => {
      if (latest.get(device) === ended) latest.delete(device)
    })
    latest.set(device, ended)
    return answer
  }

  return { hold, command }
}
