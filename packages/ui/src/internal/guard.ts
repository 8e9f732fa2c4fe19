import { createHash, timingSafeEqual } from "node:crypto"
import type { IncomingMessage } from "node:http"

/** The parts of a request that decide whether it is allowed. */
export type Request = Pick<IncomingMessage, "method" | "headers">

/** The response to a request that is refused. */
export interface Refusal {
  readonly status: number
  readonly text: string
}

const local: ReadonlySet<string> = new Set(["127.0.0.1", "localhost", "[::1]"])

const hostnameOf = (host: string): string => host.toLowerCase().replace(/:\d*$/, "")

const sum = (text: string): Buffer => createHash("sha256").update(text).digest()

/**
 * Refuses requests that another site makes in a browser; `undefined` if the request is allowed. The Host header is checked because another
 * site can point its own name to this machine by DNS. Another site may link to the page, because it can't read a document that
 * opens in a tab, and the data needs the token anyway.
 */
export const refusalOf = ({ headers, method }: Request, hosts: ReadonlyArray<string>): Refusal | undefined => {
  const { host = "", origin } = headers
  const hostname = hostnameOf(host)
  if (!local.has(hostname) && !hosts.some((each) => each.toLowerCase() === hostname)) {
    return {
      status: 421,
      text:
        `This page is not served under the host name ${JSON.stringify(hostname)}. Open it at 127.0.0.1 or localhost, or, ` +
        "if your app serves the page, add that name to the hosts option. Behind a proxy, this is the name that the " +
        "proxy sends in its Host header."
    }
  }
  const site = headers["sec-fetch-site"] ?? "none"
  const isForeign = origin !== undefined && URL.parse(origin)?.host !== host.toLowerCase()
  const isLink = headers["sec-fetch-mode"] === "navigate" && headers["sec-fetch-dest"] === "document"
  if (isForeign || !(isLink || site === "none" || site === "same-origin")) {
    return {
      status: 403,
      text: "This request came from another site. Open the printed address directly, in its own tab."
    }
  }
  if (method !== "GET" && method !== "HEAD")
    return { status: 405, text: "This page is read-only, so it only accepts GET and HEAD requests." }
  return undefined
}

/** Whether a request has the token. The comparison takes the same time for every wrong token. */
export const isAuthorized = ({ headers }: Request, token: string): boolean =>
  timingSafeEqual(sum(headers.authorization ?? ""), sum(`Bearer ${token}`))
