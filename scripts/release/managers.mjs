/**
 * Installs @gc/node and the adapter for socket.io with each package manager, by the URLs of their tarballs, as the release on GitHub offers
 * them. A program of promises then runs in each project.
 */
import { cpSync, createReadStream, mkdirSync, writeFileSync } from "node:fs"
import { createServer } from "node:http"
import { basename, join } from "node:path"
import { fileURLToPath } from "node:url"
import { root } from "../shared/bootstrap.mjs"
import { ensureTools } from "../setup/install.mjs"
import { readManifest } from "../shared/sources.mjs"
import { run } from "./bounded.mjs"
import { tryTwice } from "./clusters.mjs"

const template = fileURLToPath(new URL("projects/promises", import.meta.url))

/** The packages that programs install by URL. */
export const attached = ["@gc/node", "@gc/socket.io-adapter"]

/** The path at which npx has installed the pnpm of the repository. */
export const pnpm = async (env) => {
  const args = ["--yes", "--package", readManifest(".").packageManager, "--", "which", "pnpm"]
  return (await run("npx", args, { cwd: root, env, seconds: 60 })).split("\n")[0]
}

/** The commands that add packages to a project and that run Node in it. `tools` is the folder with the package managers. */
const managers = async (tools, outside) => {
  const script = (name) => ["node", join(tools, "node_modules", name, "bin", "yarn.js")]
  return {
    // npm 12 blocks dependencies from URLs without this flag.
    npm: { add: ["npm", "install", "--allow-remote=root"] },
    pnpm: { add: [await pnpm(outside), "add"] },
    "yarn 1": { add: [...script("yarn"), "add"] },
    "yarn 4": { add: [...script("@yarnpkg/cli-dist"), "add"], node: [...script("@yarnpkg/cli-dist"), "node"] },
    bun: { add: [join(await ensureTools("runtimes"), "node_modules", ".bin", "bun"), "add"] }
  }
}

/** Settings that are not in the .npmrc that all of them read. */
export const settings = (url) => ({
  YARN_NPM_REGISTRY_SERVER: url.replace(/\/$/, ""),
  YARN_UNSAFE_HTTP_WHITELIST: "127.0.0.1",
  YARN_ENABLE_TELEMETRY: "0",
  YARN_ENABLE_IMMUTABLE_INSTALLS: "0",
  // The packages were published a moment ago.
  YARN_NPM_MINIMAL_AGE_GATE: "0",
  pnpm_config_minimum_release_age: "0"
})

/** Serves files on loopback, by their names. */
const serve = async (files) => {
  const server = createServer((request, response) => {
    const file = files.find((each) => `/${basename(each)}` === request.url)
    if (file === undefined) response.writeHead(404).end()
    else createReadStream(file).pipe(response)
  })
  await new Promise((resolve) => server.listen(0, "127.0.0.1", resolve))
  return { url: `http://127.0.0.1:${server.address().port}`, stop: () => server.close() }
}

const megabytesOf = async (folder, env) =>
  Math.round(Number.parseInt(await run("du", ["-sk", folder], { cwd: folder, env, seconds: 30 })) / 1000)

const expected = JSON.stringify({ answers: [["b"], ["a"]], isSame: true })

/** Installs the tarballs of `attached` with each package manager, and returns the seconds and megabytes of each. */
export const installByUrl = async ({ env, folder, outside, tarballs, tools, url }) => {
  const server = await serve(tarballs)
  const results = []
  try {
    for (const [name, { add, node = ["node"] }] of Object.entries(await managers(tools, outside))) {
      const at = join(folder, name.replace(" ", "-"))
      mkdirSync(at, { recursive: true })
      cpSync(template, at, { recursive: true })
      writeFileSync(join(at, "package.json"), JSON.stringify({ name: "project", version: "1.0.0", private: true }))
      const [command, ...args] = add
      const urls = tarballs.map((tarball, index) => `${attached[index]}@${server.url}/${basename(tarball)}`)
      const began = Date.now()
      const options = { cwd: at, env: { ...env, ...settings(url) } }
      await run(command, [...args, ...urls, "socket.io"], { ...options, seconds: 120 })
      const seconds = (Date.now() - began) / 1000
      const [program, ...given] = [...node, "servers.cjs"]
      const output = await run(program, given, { ...options, seconds: 60 })
      if (!output.includes(expected))
        throw new Error(`installed by ${name}, the program printed ${output.trim()}: expected ${expected}`)
      // npx finds it there, without @gc/cli.
      if (name === "npm") await tryTwice(at, env)
      results.push({ name, seconds, megabytes: await megabytesOf(at, env) })
    }
  } finally {
    server.stop()
  }
  return results
}
