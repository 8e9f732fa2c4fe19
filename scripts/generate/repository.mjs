/**
 * Copies the repository's address from `repository.url` in the root manifest to every file that names it: manifests, pages and workflows.
 * With `--check`, it only reports the files that name another address.
 */
import { lstatSync, readFileSync, writeFileSync } from "node:fs"
import { join } from "node:path"
import { root } from "../shared/bootstrap.mjs"
import { checkoutFiles } from "../shared/checkout.mjs"
import { repositoryOf, strayRepositories, withRepository } from "../publish/address.mjs"
import { readManifest, report } from "../shared/sources.mjs"

const wanted = repositoryOf(readManifest("."))
// Until this script has run, the packages still have the previous address.
const known = [wanted, repositoryOf(readManifest("packages/core"))]

const strays = checkoutFiles()
  .filter((file) => lstatSync(join(root, file)).isFile())
  .map((file) => ({ file, text: readFileSync(join(root, file), "utf8") }))
  .filter(({ text }) => !text.includes("\0"))
  .map((one) => ({ ...one, found: strayRepositories(one.text, known) }))
  .filter(({ found }) => found.length > 0)

if (process.argv.includes("--check")) {
  report(
    strays.map(({ file, found }) => `${file} names ${found.join(" and ")}: expected ${wanted}. Run "pnpm generate".`),
    `All files name the repository ${wanted}.`
  )
} else {
  for (const { file, found, text } of strays) writeFileSync(join(root, file), withRepository(text, found, wanted))
  report([], `Wrote the repository ${wanted} to ${strays.length} files.`)
}
