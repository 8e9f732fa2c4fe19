import { globSync, readdirSync, readFileSync } from "node:fs"
import { join } from "node:path"
import { assert, describe, it } from "vitest"
import { root } from "@gc/harness/markdown"

const read = (path: string) => readFileSync(join(root, path), "utf8")

const guides = globSync("docs/{guides,recipes,reference}/*.md", { cwd: root }).map(read).join("\n")

describe("the guides", () => {
  it.each(readdirSync(join(root, "apps/examples/src/recipes")))("show the recipe %s as it is", (file) => {
    const language = file.endsWith(".ts") ? "ts" : "js"
    const shown = guides.split(`\`${file}\`:\n\n\`\`\`${language}\n`)[1]?.split("```")[0]
    assert.strictEqual(shown, read(`apps/examples/src/recipes/${file}`))
  })

  it("show the parts of the catalogue and the chat server as they are", () => {
    const pages = `${guides}\n${read("docs/deploy/observability.md")}`
    const quotes = [
      ...pages.matchAll(
        /\]\(\.\.\/\.\.\/(\S*(?:catalogue|chat-server|chatServer)\S*)\):\n\n(?:<!-- oxfmt-ignore -->\n)?```typescript\n(.*?)```/gs
      )
    ]
    const unindented = (code: string) => code.replaceAll(/^ +/gm, "")
    assert.isNotEmpty(quotes)
    for (const [, file = "", code = ""] of quotes) assert.include(unindented(read(file)), unindented(code))
  })

  it("show a part of the chat in the browser as it is", () => {
    const [, part] = /^## Show who is online.*?^```js\n(.*?)^```$/ms.exec(read("docs/guides/websockets.md")) ?? []
    assert.include(read("apps/examples/src/chat/server.mjs"), part ?? "the part is missing")
  })

  it("test the job from the guide to leaders as it is", () => {
    const job = read("apps/examples/src/recipes/job.mjs").split("\n")
    const timerLines = job.filter((line) => line.includes("setTimeout"))
    assert.isNotEmpty(timerLines)
    for (const line of timerLines) assert.include(read("docs/guides/testing.md"), line)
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
