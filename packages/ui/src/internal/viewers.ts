import type { ServerResponse } from "node:http"
import type { Update } from "./update.ts"

/** The maximum number of open pages. */
const maxPages = 16

/** The maximum number of unread bytes. A page with more gets no updates until it has read them, and then the whole state. */
const maxUnread = 4 * 1024 * 1024

/** The interval between two signs of life from the server, in milliseconds. `feed.ts` gives up after a few missed ones. */
const heartbeat = 1_000

interface Viewer {
  readonly response: ServerResponse
  isBehind: boolean
}

const write = (viewer: Viewer, update: Update): void => {
  viewer.response.write(`data: ${JSON.stringify(update)}\n\n`)
  if (viewer.response.writableLength > maxUnread) viewer.isBehind = true
}

/** The open pages. */
export class Viewers {
  readonly #open = new Set<Viewer>()
  #timer: NodeJS.Timeout | undefined

  get isFull(): boolean {
    return this.#open.size >= maxPages
  }

  /** Sends a page the whole state, and then every update until it is closed. */
  add(response: ServerResponse, everything: () => Update): void {
    const viewer: Viewer = { response, isBehind: false }
    this.#open.add(viewer)
    response.on("drain", () => {
      if (!viewer.isBehind || !this.#open.has(viewer)) return
      viewer.isBehind = false
      write(viewer, everything())
    })
    response.on("close", () => this.#remove(viewer))
    write(viewer, everything())
    this.#timer ??= setInterval(() => {
      for (const { isBehind, response: each } of this.#open) if (!isBehind) each.write(":\n\n")
    }, heartbeat)
  }

  /** Sends an update to all pages. */
  send(update: Update): void {
    for (const viewer of this.#open) if (!viewer.isBehind) write(viewer, update)
  }

  /** Ends the responses to all pages. They can still read what was sent. */
  end(): void {
    for (const viewer of this.#open) {
      viewer.response.end()
      this.#remove(viewer)
    }
  }

  #remove(viewer: Viewer): void {
    this.#open.delete(viewer)
    if (this.#open.size > 0) return
    clearInterval(this.#timer)
    this.#timer = undefined
  }
}
