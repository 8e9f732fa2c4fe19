/** Takes a copy of the checkout through .github/workflows/release.yml, and does what the owner of the repository does between its runs. */
import { readFileSync } from "node:fs"
import { createRequire } from "node:module"
import { join } from "node:path"
import { root } from "../bootstrap.mjs"
import { currentVersion, nextVersion } from "../publish/versions.mjs"
import { packages } from "../sources.mjs"
import { createHost } from "./host.mjs"
import { tarballOf } from "./pack.mjs"
import { runWorkflow } from "./workflow.mjs"

/** Fails unless exactly these jobs have run, with these results. */
const assertJobs = (results, expected) => {
  const ran = Object.entries(results).filter(([, { status }]) => status !== "skipped")
  const found = ran.map(([name, { status }]) => `${name} ${status}`).join(", ")
  if (found === expected) return
  const problems = ran.flatMap(([, { problem }]) => problem ?? [])
  throw new Error([`in the release workflow, ${found}: expected ${expected}`, ...problems].join("\n\n"))
}

/** Checks the settings that only have an effect on GitHub and npm themselves. */
const assertSettings = ({ jobs, on }) => {
  if (!on.push?.branches?.includes("main")) throw new Error("the release workflow has to run after each push to main")
  if (jobs.npm.permissions["id-token"] !== "write")
    throw new Error("the job npm needs the permission id-token: write, to log in as a trusted publisher")
}

/**
 * Runs the workflow until the release is on GitHub. The owner hasn't stored a token yet, so the job for npm has to fail without affecting
 * the others. `publish` then stores the token and re-runs that job.
 *
 * Returns the released tarballs as `packed`, and the `checkout` in which they were built.
 */
export const rehearse = async ({ folder, registry, tools }) => {
  const { parse } = createRequire(join(tools, "package.json"))("yaml")
  const workflow = parse(readFileSync(join(root, ".github", "workflows", "release.yml"), "utf8"))
  assertSettings(workflow)
  const host = await createHost({ folder, registryUrl: registry.url })
  // The job "test" runs .ci/release, and therefore this check.
  const start = ({ passed = { test: {} }, token = "" } = {}) => {
    const environments = { npm: { env: registry.loggedOut, secrets: { NPM_TOKEN: token } } }
    return runWorkflow({ workflow, host, environments, passed })
  }

  const version = nextVersion()
  if (version !== currentVersion()) {
    assertJobs(await start(), "select passed, version passed")
    await host.git("merge", "--ff-only", readFileSync(join(folder, "pull-request"), "utf8"))
  }
  const results = await start()
  assertJobs(results, "select passed, test passed, pack passed, github passed, npm failed")
  const { npm, ...passed } = results
  if (!npm.problem.includes("ENEEDAUTH")) throw new Error(`expected npm to ask for a login, but ${npm.problem}`)

  const released = join(folder, "releases", `v${version}`)
  return {
    checkout: results.pack.workspace,
    packed: packages().map(({ manifest: { name } }) => ({
      name,
      version,
      tarball: join(released, tarballOf({ name, version }))
    })),
    publish: async () => {
      const again = await start({ passed, token: "anybody" })
      assertJobs(again, "select passed, test passed, pack passed, github passed, npm passed")
      // The next push must find nothing to release.
      assertJobs(await start(), "select passed")
    }
  }
}
