/**
 * Fills the generated regions of a handwritten page. A region starts with `<!-- KIND -->` or `<!-- KIND: ARGUMENT -->` and
 * ends with `<!-- /KIND -->`.
 */

/** Like `String.replace`, with a function that may return a promise. */
export const replaceAsync = async (text, pattern, replacement) => {
  const replacements = await Promise.all([...text.matchAll(pattern)].map((match) => replacement(...match)))
  return text.replace(pattern, () => replacements.shift())
}

const starts = (kind) => new RegExp(`^<!-- ${kind}(?:: (.+))? -->$`, "gm")

/** The arguments of the page's regions of one kind, in order. */
export const argumentsOf = (page, kind) => [...page.matchAll(starts(kind))].map(([, argument]) => argument)

/** Replaces the content of each region with what `writers[KIND](ARGUMENT)` returns. */
export const fill = async (page, writers) => {
  for (const [kind, write] of Object.entries(writers)) {
    // A region contains no start of another one, so a forgotten end marker never swallows handwritten text.
    const region = new RegExp(`(${starts(kind).source})(?:(?!^<!-- ${kind}\\b)[^])*?^(<!-- /${kind} -->)$`, "gm")
    if ([...page.matchAll(region)].length !== argumentsOf(page, kind).length)
      throw new Error(`a region <!-- ${kind} --> lacks its <!-- /${kind} -->`)
    page = await replaceAsync(
      page,
      region,
      async (_, start, argument, end) => `${start}\n\n${await write(argument)}\n\n${end}`
    )
  }
  return page
}

/** Throws unless the page has a region of this kind for each of the arguments. */
export const requireRegions = (page, kind, wanted) => {
  const present = argumentsOf(page, kind)
  const missing = wanted.filter((argument) => !present.includes(argument))
  if (missing.length > 0) throw new Error(`add ${missing.map((each) => `<!-- ${kind}: ${each} -->`).join(", ")}`)
}

/** Divides a list among the regions of one kind, so that none of it is left out. The argument of each is its first item. */
export const fillRanges = (page, kind, items, write) => {
  requireRegions(page, kind, items.slice(0, 1))
  const firsts = argumentsOf(page, kind)
  return fill(page, {
    [kind]: (first) => {
      const start = items.indexOf(first)
      if (start === -1) throw new Error(`<!-- ${kind}: ${first} --> names something that does not exist`)
      const end = items.findIndex((item, index) => index > start && firsts.includes(item))
      return write(items.slice(start, end === -1 ? undefined : end))
    }
  })
}

export const code = (text) => `\`${text}\``

/** Starts a clause with a capital letter and ends it with a full stop, unless it has them already. */
export const asSentence = (clause) =>
  clause.replace(/^[a-z](?!c\b|cluster\b)/, (first) => first.toUpperCase()).replace(/([^.])$/, "$1.")

/** Escapes what would end a cell, and what would start an HTML tag outside of code. */
const cell = (text) => text.replaceAll("|", "\\|").replace(/`[^`]*`|</g, (found) => (found === "<" ? "\\<" : found))

/** A Markdown table. oxfmt ignores it, because it would pad the columns. */
export const table = (head, rows) =>
  [
    "<!-- oxfmt-ignore -->",
    ...[head, head.map(() => "-"), ...rows].map((cells) => `| ${cells.map(cell).join(" | ")} |`)
  ].join("\n")

/** A row of a table, with a name and the first sentence of its doc comment. */
export const summaryRow = (entry, comment) => {
  if (comment === undefined) throw new Error(`${entry} needs a doc comment`)
  return [code(entry), comment.replace(/\{@link (\S+)\}/g, "`$1`").split(/(?<=\.) (?=[A-Z`*@]|gc )/)[0]]
}
