/** A browser can't restore the scroll position after a reload by itself, because the page is empty until its data arrives. */
const key = `gc scroll ${location.pathname}`

/** Returns to the position from before a reload as the page grows, unless the reader does something first. */
export const keepScroll = (): void => {
  addEventListener("pagehide", () => sessionStorage.setItem(key, String(scrollY)))
  const [navigation] = performance.getEntriesByType("navigation") as Array<PerformanceNavigationTiming>
  if (navigation?.type !== "reload") return
  const observer = new ResizeObserver(() => scrollTo(0, Number(sessionStorage.getItem(key))))
  observer.observe(document.body)
  for (const type of ["keydown", "pointerdown", "wheel"]) addEventListener(type, () => observer.disconnect())
  // By then, every card has appeared.
  setTimeout(() => observer.disconnect(), 10_000)
}
