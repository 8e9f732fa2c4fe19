import { type Delays, doublingDelay } from "@gc/core/unstable/Delays"
import type { Update } from "../src/internal/update.ts"
import { claimFeed, untilVisible } from "./tabs.ts"
import { asSentence, plain, timeOfDay } from "./words.ts"

/** The milliseconds that the server has to begin its response. */
const connectTimeout = 12_000

/** The milliseconds without data after which the page is out of date, and reconnects. The server sends something every second. */
const silenceTimeout = 4_000

/** The delays between the attempts to connect. */
const delays: Delays = { first: 500, longest: 10_000 }

/** The callbacks of the feed. */
export interface Listener {
  readonly take: (update: Update) => void
  /** Called when the connection is lost. */
  readonly lost: (why: string) => void
  /** Called when this tab has left the feed to another one, until it is visible again. */
  readonly paused: () => void
}

/** Reads server-sent events. `EventSource` would not do, because it cannot send the token. */
const readEvents = async (body: ReadableStream<Uint8Array>, onData: () => void, take: (data: string) => void) => {
  const reader = body.pipeThrough(new TextDecoderStream() as ReadableWritablePair<string, Uint8Array>).getReader()
  let rest = ""
  for (;;) {
    const { done, value } = await reader.read()
    if (done) return
    onData()
    const blocks = (rest + value).split("\n\n")
    rest = blocks.pop() ?? ""
    for (const block of blocks) if (block.startsWith("data: ")) take(block.slice("data: ".length))
  }
}

const sleep = (length: number) => new Promise((resolve) => setTimeout(resolve, length))

const wrongToken =
  "The token in this address is missing or wrong. Open the whole address, including everything after the #. " +
  "Unless your app sets the token, it changes whenever the page's server restarts."

/** Returns the reason for which the server has refused a request. A proxy's error page is only given by its status. */
export const refusalOf = async (response: Response): Promise<string> => {
  if (response.status === 401) return wrongToken
  const isText = response.headers.get("content-type")?.startsWith("text/plain") === true
  const text = isText ? (await response.text()).trim() : ""
  return text === ""
    ? `The server behind this page has answered with HTTP ${response.status}.`
    : asSentence(plain(text))
}

export const noResponse = "The server behind this page is not responding."

/** Receives updates for as long as the page is open. Ends if the token is refused. */
export const follow = async (token: string, { lost, paused, take }: Listener): Promise<void> => {
  let receivedAt = 0
  let failures = 0
  for (;;) {
    const stop = new AbortController()
    let watchdog = setTimeout(() => stop.abort(), connectTimeout)
    const onData = (): void => {
      receivedAt = Date.now()
      clearTimeout(watchdog)
      watchdog = setTimeout(() => stop.abort(), silenceTimeout)
    }
    let why = noResponse
    let isPaused = false
    try {
      const headers = { authorization: `Bearer ${token}` }
      const answer = await fetch("events", { headers, cache: "no-store", signal: stop.signal })
      if (!answer.ok || answer.body === null) why = await refusalOf(answer)
      else {
        claimFeed(stop.signal, () => {
          isPaused = true
          stop.abort()
        })
        await readEvents(answer.body, onData, (data) => {
          take(JSON.parse(data) as Update)
          failures = 0
        })
      }
    } catch {
      // Every error has the same effect: the page shows the time of the last data, and tries again.
    } finally {
      clearTimeout(watchdog)
      stop.abort()
    }
    if (isPaused) {
      paused()
      await untilVisible()
      continue
    }
    const stale = `No updates have arrived since ${timeOfDay(receivedAt)}. You are seeing the cluster as it was then.`
    lost(receivedAt === 0 ? why : `${stale} ${why}`)
    if (why === wrongToken) return
    await sleep(doublingDelay(delays, ++failures))
  }
}
