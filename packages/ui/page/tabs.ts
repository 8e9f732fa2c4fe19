/**
 * A browser opens at most six HTTP/1.1 connections to a host, and each feed occupies one, so a seventh tab would never
 * load. A hidden tab therefore gives up its feed when another tab of the same page receives one. The last tab keeps its
 * feed even while it is hidden, so that its title stays up to date.
 */
const tabs = new BroadcastChannel(`gc live page ${location.pathname}`)

/** Tells the other tabs that this one has a feed. Calls `giveUp` if a later tab does so while this one is hidden. */
export const claimFeed = (signal: AbortSignal, giveUp: () => void): void => {
  const claimedAt = performance.timeOrigin + performance.now()
  const onClaim = ({ data }: MessageEvent<number>): void => {
    if (document.hidden && data > claimedAt) giveUp()
  }
  tabs.addEventListener("message", onClaim, { signal })
  tabs.postMessage(claimedAt)
}

/** Waits until this tab is visible. */
export const untilVisible = async (): Promise<void> => {
  while (document.hidden)
    await new Promise((resolve) => document.addEventListener("visibilitychange", resolve, { once: true }))
}
