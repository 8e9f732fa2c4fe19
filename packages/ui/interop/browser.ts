import { patience } from "@gc/harness/Child"
import axe from "axe-core"
import { execFileSync } from "node:child_process"
import { type Browser, chromium, type Page } from "playwright-core"
import { expect, onTestFinished } from "vitest"

/** Starts the Chromium of this machine. */
export const launch = (): Promise<Browser> =>
  chromium.launch({ executablePath: execFileSync("which", ["chromium"], { encoding: "utf8" }).trim() })

/** Opens a page, which runs `script` first. An error in it, or a request to another server, fails the test. */
export const open = async (browser: Browser, url: string, script = ""): Promise<Page> => {
  const context = await browser.newContext({ viewport: { width: 1280, height: 900 }, ignoreHTTPSErrors: true })
  const page = await context.newPage()
  page.setDefaultTimeout(patience)
  const wrong: Array<string> = []
  page.on("pageerror", (error) => wrong.push(error.message))
  page.on("request", (request) => {
    if (![new URL(url).origin, "data:"].some((start) => request.url().startsWith(start))) wrong.push(request.url())
  })
  onTestFinished(async () => {
    await context.close()
    expect(wrong).toEqual([])
  })
  await page.addInitScript(script)
  await page.goto(url)
  return page
}

export const eventually = <A>(read: () => Promise<A>) => expect.poll(read, { timeout: patience, interval: 250 })

export const titled = (page: Page, title: string | RegExp): Promise<void> =>
  eventually(() => page.title()).toMatch(title)

/** Reads the elements that match a selector. Each takes a line, in which `|` separates the cells of a table row. */
export const read = (page: Page, selector: string): Promise<string> =>
  page.evaluate(`[...document.querySelectorAll(${JSON.stringify(selector)})]
    .map((element) => [...(element.cells ?? [element])].map((each) => each.textContent).join("|"))
    .join("\\n")`)

/** Waits until the elements that match a selector contain this text. */
export const says = (page: Page, selector: string, text: string | RegExp): Promise<void> =>
  eventually(() => read(page, selector)).toMatch(text)

/** Opens the details of a name in a card. */
export const choose = (page: Page, card: string, name: string): Promise<void> =>
  page.locator(card).getByRole("button", { name, exact: true }).click()

export const lookUp = async (page: Page, key: string): Promise<void> => {
  await page.getByRole("searchbox", { name: "Key" }).fill(key)
  await page.keyboard.press("Enter")
}

/** Checks that the page needs no sideways scrolling, and that axe finds no barrier in it. */
export const expectUsable = async (page: Page): Promise<void> => {
  expect(await page.evaluate("document.documentElement.scrollWidth")).toBeLessThanOrEqual(
    page.viewportSize()?.width ?? 0
  )
  await page.evaluate(`if (globalThis.axe === undefined) { ${axe.source} }`)
  const found = "axe.run().then(({ violations }) => violations.map(({ id, nodes }) => `${id}: ${nodes[0].html}`))"
  expect(await page.evaluate(found)).toEqual([])
}

interface Box {
  readonly left: number
  readonly right: number
  readonly top: number
  readonly bottom: number
}

/** Returns where the elements that match a selector are drawn. */
export const boxesOf = (page: Page, selector: string): Promise<ReadonlyArray<Box>> =>
  page.evaluate(
    `[...document.querySelectorAll(${JSON.stringify(selector)})].map((each) => each.getBoundingClientRect().toJSON())`
  )

/** Waits until all these elements are drawn within the width of their container, and none covers another. */
export const expectApart = (page: Page, container: string, selector: string): Promise<void> =>
  eventually(async () => {
    const [[outer], boxes] = await Promise.all([
      boxesOf(page, container),
      boxesOf(page, `${container} :is(${selector})`)
    ])
    const touch = (a: Box, b: Box) =>
      a.left < b.right - 1 && b.left < a.right - 1 && a.top < b.bottom - 1 && b.top < a.bottom - 1
    const isWrong = (box: Box) =>
      box.right - box.left < 1 ||
      box.left < outer!.left - 1 ||
      box.right > outer!.right + 1 ||
      boxes.some((other) => other !== box && touch(box, other))
    return { hasAny: boxes.length > 0, wrong: boxes.filter(isWrong) }
  }).toEqual({ hasAny: true, wrong: [] })

/** Turns the page into that of a phone in dark mode. */
export const usePhone = async (page: Page): Promise<void> => {
  await page.setViewportSize({ width: 390, height: 844 })
  await page.emulateMedia({ colorScheme: "dark" })
}
