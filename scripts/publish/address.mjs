/** Finds and replaces the address of gc's repository, and of its site, in a text. A repository is written as `owner/name`. */

export const repositoryOf = ({ repository: { url } }) => {
  const [, repository] = /^git\+https:\/\/github\.com\/([\w-]+\/[\w.-]+)\.git$/.exec(url) ?? []
  if (repository === undefined)
    throw new Error(`repository.url is ${url}: expected git+https://github.com/OWNER/NAME.git`)
  return repository
}

/** Matches the repository in a URL or in the condition of a workflow, without `.git` or the full stop of a sentence. */
const mention = /(?<=github\.com[/:]|github\.repository == ')[\w-]+\/[\w-]+(?:\.(?!git\b)[\w-]+)*/g

/** Matches the address that GitHub Pages gives to a repository's site, and captures the owner and the name. */
const siteMention = /(?<=https:\/\/)([\w-]+)\.github\.io\/([\w-]+(?:\.[\w-]+)*)/g

/** The repository as the address of its site names it. A host name has no capitals. */
const asInSite = (repository) => repository.replace(/^[^/]+/, (owner) => owner.toLowerCase())

const nameOf = (repository) => repository.split("/")[1].toLowerCase()

/**
 * The repositories in a text that stand for gc's own, but differ from the first of `known`. A repository stands for gc's if it is called
 * gc, or has the same name as one of `known`.
 */
export const strayRepositories = (text, known) => {
  const names = new Set(["gc", ...known.map(nameOf)])
  const sites = Array.from(text.matchAll(siteMention), ([, owner, name]) => `${owner}/${name}`)
  const others = [
    ...(text.match(mention) ?? []).filter((found) => found !== known[0]),
    ...sites.filter((found) => found !== asInSite(known[0]))
  ]
  return [...new Set(others)].filter((found) => names.has(nameOf(found)))
}

export const withRepository = (text, strays, wanted) =>
  text
    .replaceAll(mention, (found) => (strays.includes(found) ? wanted : found))
    .replaceAll(siteMention, (found, owner, name) =>
      strays.includes(`${owner}/${name}`) ? asInSite(wanted).replace("/", ".github.io/") : found
    )
