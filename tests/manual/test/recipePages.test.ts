import { blocksIn, fileIn, firstCodeIn, read, root, sectionIn } from "@gc/harness/markdown"
import { globSync, readdirSync } from "node:fs"
import { join } from "node:path"
import { assert, describe, it } from "vitest"

const guides = globSync("docs/{guides,recipes,reference}/*.md", { cwd: root }).map(read).join("\n")

const unindented = (code: string) => code.replaceAll(/^ +/gm, "")

describe("the guides", () => {
  it.each(readdirSync(join(root, "apps/examples/src/recipes")))("show the recipe %s as it is", (file) => {
    assert.strictEqual(fileIn(guides, file), read(`apps/examples/src/recipes/${file}`))
  })

  it("show the parts of the catalogue and the chat server as they are", () => {
    const pages = `${guides}\n${read("docs/deploy/observability.md")}`
    const link = /\]\(\.\.\/\.\.\/(\S*(?:catalogue|chat-server|chatServer)\S*)\):\n\n(?:<!-- oxfmt-ignore -->\n)?$/
    const quotes = blocksIn(pages).flatMap(({ before, code, language }) => {
      const file = language === "typescript" ? link.exec(before)?.[1] : undefined
      return file === undefined ? [] : [{ file, code }]
    })
    assert.isNotEmpty(quotes)
    for (const { code, file } of quotes) assert.include(unindented(read(file)), unindented(code))
  })

  it("show a part of the chat in the browser as it is", () => {
    const part = firstCodeIn(sectionIn(read("docs/guides/websockets.md"), "## Show who is online"), "js")
    assert.include(read("apps/examples/src/chat/server.mjs"), part)
  })

  // snippetsJs.long.test.ts runs the guide's test, which has a copy of the job.
  it("test the job from the guide to leaders as it is, except that it counts instead of printing", () => {
    const job = read("apps/examples/src/recipes/job.mjs")
    const test = unindented(firstCodeIn(read("docs/guides/testing.md"), "js", "function poll("))
    for (const part of [/^import \{ setTimeout .*/m, /^async function poll\(.*?^\}/ms, /\.leader\(.*/]) {
      const [code = assert.fail(`the job has no ${part}`)] = part.exec(job) ?? []
      assert.include(test, unindented(code).replace(/console\.log\(.*/, "polls++"))
    }
  })

  it.each([
    ["crossws", "crossws"],
    ["Nitro", "crossws"],
    ["node-cron", "node-cron"]
  ])("name the version of %s that the tests run", (name, folder) => {
    const { dependencies } = JSON.parse(read("apps/examples/package.json")) as { dependencies: Record<string, string> }
    assert.include(read(`apps/examples/src/${folder}/README.md`), `${name} ${dependencies[name.toLowerCase()]}.`)
  })
})
