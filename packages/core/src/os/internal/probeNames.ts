import dns from "node:dns"
// oxlint-disable-next-line no-restricted-imports -- the queue runs one probe at a time, and no lookup beside it
import { readFile } from "node:fs/promises"

/** How long a probe waits for the name server, in milliseconds. */
const probeTimeout = 300

/** Returns the words of each line of a file, in lower case and without comments. */
const linesOf = async (path: string): Promise<ReadonlyArray<ReadonlyArray<string>>> => {
  try {
    const text = await readFile(path, "latin1")
    return text.split("\n").map((line) => line.replace(/#.*/, "").trim().toLowerCase().split(/\s+/))
  } catch {
    return []
  }
}

/**
 * Returns those of the names that the hosts file contains or the name server knows. Unlike a lookup, a query to the name server takes no
 * thread and can be cancelled. It misses the system's other sources, such as mDNS.
 */
export const probeNames = async (hosts: ReadonlyArray<string>): Promise<ReadonlySet<string>> => {
  const local = new Set((await linesOf("/etc/hosts")).flat())
  const found = new Set(hosts.filter((host) => local.has(host.toLowerCase())))
  if (found.size === hosts.length) return found
  const settings = await linesOf("/etc/resolv.conf")
  const domains = settings.findLast(([key]) => key === "search" || key === "domain")?.slice(1) ?? []
  try {
    const resolver = new dns.promises.Resolver({ tries: 1 })
    const ask = async (host: string): Promise<void> => {
      // These names belong to mDNS, and must not reach the name server.
      if (/^[^.]+\.local\.?$/i.test(host)) return
      const names = [host, ...domains.map((domain) => `${host}.${domain}`)]
      await Promise.any(names.flatMap((name) => [resolver.resolve4(name), resolver.resolve6(name)]))
      found.add(host)
    }
    await new Promise((resolve) => {
      // After a busy moment, timers fire before the answers that have arrived are read.
      setTimeout(() => setImmediate(resolve), probeTimeout).unref()
      void Promise.allSettled(hosts.filter((host) => !found.has(host)).map(ask)).then(resolve)
    })
    resolver.cancel()
  } catch {
    // Without a resolver, the names keep their order.
  }
  return found
}
