import dns from "node:dns"
import { readFile } from "node:fs/promises"

/** How long a probe waits for the name server, in milliseconds. */
const probeTimeout = 300

/** Returns the text of a file in lower case, or an empty string if it can't be read. */
const textOf = (path: string): Promise<string> =>
  readFile(path, "latin1").then(
    (text) => text.toLowerCase(),
    () => ""
  )

/** Returns the words of a line, without its comment. */
const wordsOf = (line: string): ReadonlyArray<string> => line.replace(/#.*/, "").trim().split(/\s+/)

/** Whether a hosts file has a name. The file may have 100,000 lines, so only those that mention the name are split. */
const hasName = (text: string, name: string): boolean => {
  for (let at = text.indexOf(name); at >= 0;) {
    const end = text.indexOf("\n", at + 1)
    if (wordsOf(text.slice(text.lastIndexOf("\n", at) + 1, end < 0 ? undefined : end)).includes(name)) return true
    at = end < 0 ? -1 : text.indexOf(name, end)
  }
  return false
}

/**
 * Returns those of the names that the hosts file contains or the name server knows. Unlike a lookup, a query to the name server takes no
 * thread and can be cancelled. It misses the system's other sources, such as mDNS. On Windows, it also misses the hosts file and search
 * domains.
 */
export const probeNames = async (hosts: ReadonlyArray<string>): Promise<ReadonlySet<string>> => {
  const local = await textOf("/etc/hosts")
  const found = new Set(hosts.filter((host) => hasName(local, host.toLowerCase())))
  if (found.size === hosts.length) return found
  const settings = (await textOf("/etc/resolv.conf")).split("\n").map(wordsOf)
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
