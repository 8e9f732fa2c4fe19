import { createHash } from "node:crypto"
import { html } from "./html.ts"

/** The page, with headers that allow only its own script and style. */
export interface Page {
  readonly html: Buffer
  readonly headers: Readonly<Record<string, string>>
}

/** The headers of every response. */
export const common: Readonly<Record<string, string>> = {
  "cache-control": "no-store",
  "cross-origin-resource-policy": "same-origin",
  "referrer-policy": "no-referrer",
  "x-content-type-options": "nosniff"
}

const hashOf = (html: string, tag: "script" | "style"): string => {
  const [, text = ""] = new RegExp(`<${tag}>([\\s\\S]*?)</${tag}>`).exec(html) ?? []
  return `'sha256-${createHash("sha256").update(text).digest("base64")}'`
}

let page: Page | undefined

/** Returns the page, which is read from disk once. */
export const readPage = (): Page => {
  if (page !== undefined) return page
  const policy = [
    "default-src 'none'",
    `script-src ${hashOf(html, "script")}`,
    `style-src ${hashOf(html, "style")}`,
    "img-src data:",
    "connect-src 'self'",
    "frame-ancestors 'none'",
    "base-uri 'none'",
    "form-action 'none'",
    "require-trusted-types-for 'script'",
    "trusted-types 'none'"
  ]
  const headers = {
    ...common,
    "content-type": "text/html; charset=utf-8",
    // A site that links to the page must not keep a handle on its tab.
    "cross-origin-opener-policy": "same-origin",
    "content-security-policy": policy.join("; ")
  }
  page = { html: Buffer.from(html), headers }
  return page
}
