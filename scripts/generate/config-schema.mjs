/**
 * Writes everything that is generated from the sources. With `--check`, it only compares. It writes:
 *
 * - the lists of gc's own plugins, in packages/cli and packages/node (see ownPlugins.mjs);
 * - the JSON Schema of the configuration file, in packages/cli/schema;
 * - the types of the configuration for programs, in packages/node;
 * - the types of plugins, in packages/node (see pluginTypes.mjs);
 * - the AGENTS.md of each package;
 * - the members of the option interfaces in the sources;
 * - the marked regions of the manual and of the packages' READMEs (see ../reference/regions.mjs).
 */
import { spawnSync } from "node:child_process"
import { existsSync, readdirSync, readFileSync, writeFileSync } from "node:fs"
import { dirname, join } from "node:path"
import { agentsPage } from "../agents/page.mjs"
import { root } from "../shared/bootstrap.mjs"
import { configurationTypes } from "./configuration-types.mjs"
import { fieldsIn, members } from "./options-text.mjs"
import { filesWithOwnPlugins, withOwnPlugins } from "./ownPlugins.mjs"
import { withPluginTypes } from "./pluginTypes.mjs"
import { withKeys, withMainOptions } from "../reference/configuration.mjs"
import { withEffectApi } from "../reference/effectApi.mjs"
import { withHelp } from "../reference/help.mjs"
import { withMetrics } from "../reference/metrics.mjs"
import { withModules } from "../reference/modules.mjs"
import { withNodeApi } from "../reference/nodeApi.mjs"
import { withReasons } from "../reference/reasons.mjs"
import { replaceAsync } from "../reference/regions.mjs"
import { packages, report } from "../shared/sources.mjs"
import { invocationOf, run } from "../shared/spawn.mjs"

/** Replaces the members of the interfaces in a module whose first line names their descriptions. */
const interfaces = (text, target) =>
  replaceAsync(
    text,
    /^( *\/\/ (\S+) of "(\S+)", written by "npm run generate"\n)[\s\S]*?^\}/gm,
    async (_, marker, name, file) => `${marker}${members(await fieldsIn(join(dirname(target), file), name))}\n}`
  )

const schema = async () => {
  const { GC_CONFIG: _, ...env } = process.env
  const { code, output } = await run(process.execPath, ["src/bin.ts", "config", "schema"], {
    cwd: join(root, "packages/cli"),
    env,
    capture: true
  })
  if (code !== 0) throw new Error(`gcluster config schema failed (${code})\n${output}`)
  // Fails if a warning is in the output.
  JSON.parse(output)
  return output
}

const formatted = (text, path) => {
  const { file, shell, words } = invocationOf("oxfmt", [`--stdin-filepath=${path}`])
  const { status, stderr, stdout } = spawnSync(file, words, { input: text, encoding: "utf8", shell })
  if (status !== 0) throw new Error(`oxfmt failed (${status})\n${stderr}`)
  return stdout
}

const rewritten = async (target, ...rewrites) => {
  const text = readFileSync(join(root, target), "utf8")
  let next = text
  try {
    for (const rewrite of rewrites) next = await rewrite(next, target)
  } catch (cause) {
    throw new Error(`cannot write ${target}: ${cause.message}`, { cause })
  }
  return [target, next === text ? text : formatted(next, target)]
}

const isCheck = process.argv.includes("--check")

/** Writes the files that differ from their text, unless this is a check, and returns their names. */
const update = (files) => {
  const differing = files.filter(([target, text]) => {
    const path = join(root, target)
    return !existsSync(path) || readFileSync(path, "utf8") !== text
  })
  for (const [target, text] of isCheck ? [] : differing) {
    writeFileSync(join(root, target), text)
    process.stderr.write(`wrote ${target}\n`)
  }
  return differing.map(([target]) => target)
}

// These come first, because the schema is made from the plugins that gcluster knows.
const lists = update(await Promise.all(filesWithOwnPlugins.map((target) => rewritten(target, withOwnPlugins))))

const folders = packages().map(({ folder }) => folder)
const sources = folders.flatMap((folder) =>
  readdirSync(join(root, folder, "src"), { recursive: true })
    .filter((name) => name.endsWith(".ts"))
    .map((name) => join(folder, "src", name))
)
const types = "packages/node/src/Configuration.ts"
const jsonSchema = await schema()

/** The schema for `@gc/node`, without the discovery packages that it does not include. */
const schemaOfNode = () => {
  const { devDependencies } = JSON.parse(readFileSync(join(root, "packages/node/package.json"), "utf8"))
  const whole = JSON.parse(jsonSchema)
  const { properties } = whole.properties.discovery
  for (const key of Object.keys(properties)) if (!(`@gc/discovery-${key}` in devDependencies)) delete properties[key]
  return whole
}

const agentsPages = packages().map(({ folder, manifest }) => {
  const target = `${folder}/AGENTS.md`
  return [target, formatted(agentsPage(manifest, readFileSync(join(root, folder, "README.md"), "utf8")), target)]
})

const made = [
  ...agentsPages,
  ["packages/cli/schema/gc.schema.json", jsonSchema],
  [types, formatted(configurationTypes(schemaOfNode()), types)],
  await rewritten("packages/node/src/Plugin.ts", withPluginTypes),
  await rewritten("docs/reference/configuration.md", withKeys),
  await rewritten("docs/reference/node.md", withNodeApi),
  await rewritten("docs/reference/effect.md", async (page) => withEffectApi(await withModules(page))),
  await rewritten("docs/reference/extensions.md", withEffectApi),
  await rewritten("docs/reference/errors.md", withReasons),
  await rewritten("docs/reference/cli.md", withHelp),
  await rewritten("docs/reference/metrics.md", withMetrics),
  ...(await Promise.all(folders.map((folder) => rewritten(`${folder}/README.md`, withMainOptions)))),
  ...(await Promise.all(sources.map((source) => rewritten(source, interfaces))))
]

const differing = [...lists, ...update(made)]
if (isCheck) {
  report(
    differing.map((target) => `${target} differs from its sources: run "npm run generate"`),
    "The schema, the option interfaces and the generated parts of the manual are up to date."
  )
}
