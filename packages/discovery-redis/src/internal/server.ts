/**
 * Returns the server of a URL without its password, such as `redis://web-1:6379/1`, or `undefined` if it is not a Redis
 * URL.
 */
export const serverOf = (text: string): string | undefined => {
  const url = URL.parse(text)
  if (url === null) return undefined
  const { hostname, pathname, port, protocol } = url
  const isRedis = protocol === "redis:" || protocol === "rediss:"
  if (!isRedis || hostname === "" || !/^(\/\d*)?$/.test(pathname)) return undefined
  return `${protocol}//${hostname}:${port || 6379}${pathname === "/" ? "" : pathname}`
}
