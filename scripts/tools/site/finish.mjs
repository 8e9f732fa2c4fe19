/** Completes the built site with the files for language models, and checks its links. */
import { existsSync, globSync, readFileSync, writeFileSync } from "node:fs"
import { join } from "node:path"
import { linkOf } from "./markdown.mjs"
import { pages, read, sections, site } from "./pages.mjs"

const absolute = (link) => (link.startsWith("/") ? `${site.href}${link.slice(1)}` : link)

/** The Markdown of a page, with links that work from anywhere. The first two alternatives skip code. */
const markdownOf = (file) =>
  read(file)
    .replaceAll(/^<!--.*-->\n/gm, "")
    .replaceAll(/^```.*?^```$|`[^`\n]*`|(?<=\]\(|^\[[^\]\n]+\]: )([^)\s]+)/gms, (code, link) =>
      link === undefined ? code : absolute(linkOf(file, link))
    )

/** Writes each page as Markdown next to its HTML, and lists the pages in llms.txt, as https://llmstxt.org describes. */
const writeForModels = (folder) => {
  for (const [file, path] of pages) if (path !== "index.md") writeFileSync(join(folder, path), markdownOf(file))
  const [, summary] = read("README.md").split("\n\n")
  const lists = sections.flatMap(({ entries, title }) => [
    `## ${title}`,
    entries.map((page) => `- [${page.title}](${site.href}${pages.get(page.file)}): ${page.purpose}`).join("\n")
  ])
  writeFileSync(join(folder, "llms.txt"), `${["# gc", `> ${summary.replaceAll("\n", " ")}`, ...lists].join("\n\n")}\n`)
  const all = sections.flatMap(({ entries }) => entries.map(({ file }) => markdownOf(file)))
  writeFileSync(join(folder, "llms-full.txt"), all.join("\n"))
}

/** VitePress only checks that a page exists. This also finds dead anchors, and dead links in the theme. */
const deadLinks = (folder) => {
  const html = (path) => readFileSync(join(folder, path), "utf8")
  const own = globSync("**/*.html", { cwd: folder, exclude: ["404.html"] })
  const ids = new Map(own.map((path) => [path, new Set(html(path).match(/(?<= id=")[^"]+/g))]))
  const isAlive = ({ hash, pathname }) => {
    const path = pathname.slice(site.pathname.length)
    const file = [`${path}.html`, `${path}index.html`, path].find((one) => existsSync(join(folder, one)))
    if (!pathname.startsWith(site.pathname) || file === undefined) return false
    return hash === "" || !ids.has(file) || ids.get(file).has(decodeURIComponent(hash.slice(1)))
  }
  return own.flatMap((path) =>
    [...new Set(html(path).match(/(?<=<a [^>]*href=")(?![a-z]+:)[^"]+/g))]
      .filter((link) => !isAlive(new URL(link, new URL(path, site))))
      .map((link) => `${path} links to ${link}`)
  )
}

export const finish = ({ outDir }) => {
  writeForModels(outDir)
  const dead = deadLinks(outDir)
  if (dead.length > 0) throw new Error(`the site has dead links:\n${dead.join("\n")}`)
}
