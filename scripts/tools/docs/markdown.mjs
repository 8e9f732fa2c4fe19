/**
 * A plugin for typedoc that writes the API as Markdown, so that its pages share the look and the search of the site. A module has one
 * page, and so has each large interface. Every page and section opens with its comment, and the declaration follows.
 */
import { mkdirSync, rmSync, writeFileSync } from "node:fs"
import { dirname, join } from "node:path"
import { ReflectionKind } from "typedoc"
import { slugify } from "../site/anchors.mjs"
import { declarationText, partsOf, signaturesOf, signatureText } from "./declarations.mjs"
import { groups } from "./overview.mjs"

/** An interface with more commented members than this gets a page of its own. */
const maxMembers = 8

const commentsOf = (one) => [one, one.getSignature, ...signaturesOf(one)].flatMap((part) => part?.comment ?? [])
const hasComment = (one) =>
  commentsOf(one).some(({ summary }) => summary.length > 0) || isDeprecated(one) || partsOf(one).commented.length > 0
const isDeprecated = (one) => commentsOf(one).length > 0 && commentsOf(one).every((c) => c.getTag("@deprecated"))
const isModule = (one) => one.kindOf(ReflectionKind.SomeModule)

/** Leaves out the members that are described where they are inherited from. */
const membersOf = (one) => (one.children ?? []).filter(({ inheritedFrom }) => inheritedFrom?.reflection === undefined)

const hasPage = (one) => isModule(one) || membersOf(one).filter(hasComment).length > maxMembers

/** What gets a heading below `one`. In a module, functions come first, then the large interfaces, and deprecated names last. */
const sectionsOf = (one) => {
  if (!isModule(one)) return membersOf(one).filter(hasComment)
  const isValue = (child) => child.kindOf([ReflectionKind.Function, ReflectionKind.Variable])
  const rank = (child) => (isDeprecated(child) ? 3 : isValue(child) ? 0 : hasPage(child) ? 1 : 2)
  return membersOf(one).toSorted((a, b) => rank(a) - rank(b))
}

const titleOf = (one) => (one.kindOf(ReflectionKind.Module) ? one.name : one.name.replaceAll(/[<>[\]_*]/g, "\\$&"))

/** Returns everything that has a page, and the address of every page and heading. */
const layOut = (project) => {
  const [pages, addresses] = [[], new Map()]
  const addPage = (owner, path) => {
    pages.push(owner)
    addresses.set(owner, path)
    const seen = [slugify(owner.name)]
    const addSection = (one) => {
      const slug = slugify(one.name)
      const earlier = seen.filter((other) => other === slug).length
      seen.push(slug)
      if (hasPage(one)) return addPage(one, `${path}/${one.name}`)
      addresses.set(one, `${path}#${slug}${earlier === 0 ? "" : `-${earlier}`}`)
      sectionsOf(one).forEach(addSection)
    }
    sectionsOf(owner).forEach(addSection)
  }
  for (const module of project.children) addPage(module, module.name.replace("@gc/", "/api/"))
  return { pages, addresses }
}

/** A code block, in which the types that the compiler has expanded have their usual names again. */
const code = (text) =>
  ["```ts", text.replaceAll("<ArrayBufferLike>", "").replaceAll(/string & Brand<"gc\/(\w+)">/g, "$1"), "```"].join("\n")

const paragraphs = (parts) => parts.flat(Infinity).filter(Boolean).join("\n\n")

const writer = (addresses) => {
  const addressOf = (one) => one && (addresses.get(one) ?? addressOf(one.parent))
  const link = (text, target) => (addressOf(target) ? `[\`${text}\`](${addressOf(target)})` : `\`${text}\``)

  const textOf = (parts = []) =>
    parts
      .map(({ kind, target, text }) => (kind === "inline-tag" ? link(text.replaceAll("`", ""), target) : text))
      .join("")
      .trim()

  const tagOf = (comment, name) => textOf(comment?.getTag(name)?.content)

  const prose = (comment) =>
    paragraphs([
      textOf(comment?.summary),
      comment?.getTag("@deprecated") && `**Deprecated.** ${tagOf(comment, "@deprecated")}`,
      comment?.getTag("@default") && `**Default:**\n\n${tagOf(comment, "@default")}`
    ])

  /** Each comment stands above the overloads that it describes. The longest is the main description, so it comes first. */
  const overloadsOf = (one) => {
    let text = ""
    const byComment = Map.groupBy(signaturesOf(one), ({ comment }) => (text = prose(comment) || text))
    const shown = new Set()
    const runs = [...byComment].toSorted(([a], [b]) => b.length - a.length)
    return [
      prose(one.comment),
      runs.map(([comment, signatures]) => {
        // An overload can be repeated for the sake of type inference.
        const lines = signatures
          .map((each) => signatureText(one, each))
          .filter((line) => !shown.has(line) && shown.add(line))
        return lines.length > 0 && [comment !== prose(one.comment) && comment, code(lines.join("\n\n"))]
      })
    ]
  }

  const bodyOf = (one) => {
    if (one.isReference())
      return `This is the same as ${link(one.getTargetReflectionDeep().name, one.getTargetReflectionDeep())}.`
    if (isModule(one)) return prose(one.comment)
    const others = membersOf(one).filter((member) => !hasComment(member) && !member.kindOf(ReflectionKind.Constructor))
    const { commented, types } = partsOf(one, others)
    const mentioned = types.filter((type) => addresses.has(type) && type !== one && type !== one.parent)
    const since = commentsOf(one)
      .map((comment) => tagOf(comment, "@since"))
      .find(Boolean)
    const notes = [
      mentioned.length > 0 && `See ${mentioned.map((type) => link(type.name, type)).join(", ")}`,
      since && `Since ${since}`,
      one.sources?.[0].url && `[Source](${one.sources[0].url})`
    ]
    const items = commented.map(
      ([{ name }, comment]) => `- \`${name}\`: ${prose(comment).replaceAll(/\n(?=.)/g, "\n  ")}`
    )
    return [
      signaturesOf(one).length > 0 && !one.kindOf(ReflectionKind.Interface)
        ? overloadsOf(one)
        : [commentsOf(one).map(prose), code(declarationText(one, others))],
      [...new Set(items)].join("\n"),
      `<small class="notes">${notes.filter(Boolean).join(" · ")}</small>`
    ]
  }

  const sectionOf = (one, marks) => [
    `${marks} ${titleOf(one)}`,
    hasPage(one)
      ? [prose(one.comment).split("\n\n")[0], `${link(one.name, one)} has a page of its own.`]
      : [bodyOf(one), sectionsOf(one).map((member) => sectionOf(member, `${marks}#`))]
  ]

  const pageOf = (one) => [
    `---\noutline: 2\neditLink: false\nprev: false\nnext: false\npageClass: api\n---`,
    `# ${titleOf(one)}`,
    !one.kindOf(ReflectionKind.Module) && `<small class="notes">In ${link(one.parent.name, one.parent)}</small>`,
    bodyOf(one),
    sectionsOf(one).map((section) => sectionOf(section, "##"))
  ]

  return { pageOf, tagOf }
}

export const writePages = (folder, project) => {
  const { addresses, pages } = layOut(project)
  const { pageOf, tagOf } = writer(addresses)
  const write = (path, text) => {
    mkdirSync(dirname(join(folder, path)), { recursive: true })
    writeFileSync(join(folder, path), `${text}\n`)
  }
  rmSync(folder, { force: true, recursive: true })
  for (const page of pages) write(`${addresses.get(page).replace("/api/", "")}.md`, paragraphs(pageOf(page)))

  const grouped = Object.values(groups).map((title) => ({
    title,
    modules: project.children
      .filter(({ comment }) => tagOf(comment, "@group") === title)
      .toSorted((a, b) => a.name.localeCompare(b.name, "en"))
  }))
  const itemOf = (module) => `- [${module.name}](${addresses.get(module)}): ${tagOf(module.comment, "@summary")}`
  write(
    "index.md",
    paragraphs([
      "---\neditLink: false\nprev: false\nnext: false\nsearch: false\npageClass: api\n---",
      "# API",
      "These pages are generated from the comments that your editor shows. They say what each function accepts, returns and throws, " +
        "and cover the limits that the guides leave out. If you don't use Effect, start with [`@gc/node`](/api/node) and its " +
        "[`Cluster`](/api/node/Cluster).",
      grouped.map(({ modules, title }) => [`## ${title}`, modules.map(itemOf).join("\n")])
    ])
  )

  const entryOf = (one) => {
    const items = pages.filter(({ parent }) => parent === one).map(entryOf)
    return { text: one.name, link: addresses.get(one), ...(items.length > 0 && { collapsed: true, items }) }
  }
  const sidebar = grouped.map(({ modules, title }, position) => ({
    text: title,
    collapsed: position > 1,
    items: modules.map(entryOf)
  }))

  // A file leads to the page that is named after it, or else to the first module that exports something from it.
  const fileOf = (one) => `packages/${one.sources[0].fileName}`
  const sources = Object.fromEntries([
    ...pages
      .filter(isModule)
      .toReversed()
      .flatMap((page) => membersOf(page).map((one) => [fileOf(one), addresses.get(page)]))
      .filter(([file]) => !file.includes("/internal/")),
    ...pages
      .filter((page) => !isModule(page) && fileOf(page).endsWith(`/${page.name}.ts`))
      .map((page) => [fileOf(page), addresses.get(page)]),
    ...pages.filter(isModule).map((page) => [fileOf(page), addresses.get(page)])
  ])
  write("index.json", JSON.stringify({ sidebar, sources }))
}

export const load = (application) => application.outputs.addOutput("markdown", writePages)
