import { isIP } from "node:net"

/** Whether a parameter asks for TLS, as in `?ssl=true`. The client ignores parameters, and would connect without it. */
const asksForTls = ({ searchParams }: URL): boolean =>
  [...searchParams].some(
    ([name, value]) => /^(ssl|tls)/i.test(name) && !/^(false|0|no|off|none|disabled?)$/i.test(value)
  )

/** Whether each `%` begins an escape sequence. Otherwise, the client fails without saying why. */
const isEncoded = (text: string): boolean => {
  try {
    decodeURIComponent(text)
    return true
  } catch {
    return false
  }
}

/**
 * Returns the number of the database, which a URL can have as its path or in `?db=`. Returns `undefined` if it isn't a
 * number, or the URL has several different ones.
 */
export const databaseOf = ({ pathname, searchParams }: URL): number | undefined => {
  const given = [pathname.slice(1), ...searchParams.getAll("db")].filter((text) => text !== "")
  const [database = 0, ...others] = new Set(given.map(Number))
  return others.length === 0 && given.every((text) => /^\d+$/.test(text)) ? database : undefined
}

/**
 * Returns the server of a URL without its password, such as `redis://web-1:6379/1`, or `undefined` if the client cannot
 * use the URL as it was meant.
 */
export const serverOf = (text: string): string | undefined => {
  const url = URL.parse(text)
  if (url === null) return undefined
  const { hostname, password, port, protocol, username } = url
  const database = databaseOf(url)
  const isRedis = (protocol === "redis:" && !asksForTls(url)) || protocol === "rediss:"
  if (!isRedis || hostname === "" || database === undefined || !isEncoded(`${username}:${password}`)) return undefined
  return `${protocol}//${hostname}:${port || 6379}${database === 0 ? "" : `/${database}`}`
}

/** Returns the option that names the host in the TLS handshake (SNI). Providers that share one address route by that name. */
export const serverNameOf = (text: string): { readonly servername?: string } => {
  const { hostname, protocol } = new URL(text)
  return protocol === "rediss:" && !hostname.startsWith("[") && isIP(hostname) === 0 ? { servername: hostname } : {}
}
