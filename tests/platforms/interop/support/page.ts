import { existsSync, readFileSync } from "node:fs"

const docs = new URL("../../../../docs/deploy/", import.meta.url)
const page = readFileSync(new URL("platforms.md", docs), "utf8")

/**
 * Returns a file for readers to copy: one of `docs/deploy/platforms`, or the code after the line of the page that has its
 * name.
 */
export const fileOf = (name: string): string => {
  const file = new URL(`platforms/${name}`, docs)
  if (existsSync(file)) return readFileSync(file, "utf8")
  const [, code] = page.split(`${name}\``, 2)[1]?.match(/^[^\n]*\n(?:[^`\n][^\n]*\n)*\n```\w+\n(.*?)^```$/ms) ?? []
  if (code === undefined) throw new Error(`the page has no file ${name}`)
  return code
}
