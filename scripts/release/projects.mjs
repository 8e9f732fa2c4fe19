/** Projects outside of the repository that install gc, as users do. */
import { cpSync, mkdirSync, readFileSync, writeFileSync } from "node:fs"
import { dirname, join } from "node:path"
import { fileURLToPath } from "node:url"
import { root } from "../shared/bootstrap.mjs"
import { run } from "./bounded.mjs"

const templates = join(dirname(fileURLToPath(import.meta.url)), "projects")

const writeJson = (file, value) => writeFileSync(file, `${JSON.stringify(value, undefined, 2)}\n`)

/** Creates a project from an optional template, installs packages by name, and returns all installed ones. */
export const install = async ({ folder, template, type = "module", names, env, seconds = 120 }) => {
  mkdirSync(folder, { recursive: true })
  if (template !== undefined) cpSync(join(templates, template), folder, { recursive: true })
  writeJson(join(folder, "package.json"), { name: "project", version: "1.0.0", private: true, type })
  await run("npm", ["install", ...names], { cwd: folder, env, seconds })
  return installed(folder)
}

/** All packages in node_modules as `name@version`, according to npm. */
const installed = (folder) => {
  const { packages } = JSON.parse(readFileSync(join(folder, "node_modules", ".package-lock.json"), "utf8"))
  return Object.entries(packages)
    .map(([path, { version }]) => `${path.replace(/^.*node_modules\//, "")}@${version}`)
    .sort()
}

/** Lists the unexpected and the missing packages. */
export const compareInstalled = (found, expected) => [
  ...found.filter((id) => !expected.includes(id)).map((id) => `${id} is installed, but not expected`),
  ...expected.filter((id) => !found.includes(id)).map((id) => `${id} is not installed`)
]

/** The entry points of an installed package. */
export const installedEntries = (folder, name) => {
  const manifest = JSON.parse(readFileSync(join(folder, "node_modules", name, "package.json"), "utf8"))
  return Object.entries(manifest.exports)
    .map(([entry, target]) => [entry, target?.import?.default ?? target?.default ?? target])
    .filter(([, target]) => typeof target === "string" && target.endsWith(".js"))
    .map(([entry]) => `${name}${entry.slice(1)}`)
    .sort()
}

/** Writes a program that imports all these entry points, and a strict tsconfig.json. */
export const writeTypeCheck = (folder, entries) => {
  const lines = entries.map((entry, index) => `import * as e${index} from ${JSON.stringify(entry)}`)
  const all = entries.map((_, index) => `e${index}`).join(", ")
  writeFileSync(join(folder, "entries.ts"), `${lines.join("\n")}\nexport const all = [${all}]\n`)
  writeJson(join(folder, "tsconfig.json"), {
    compilerOptions: {
      target: "es2023",
      // The types of effect need AbortSignal and URL. Without @types/node, the library "dom" has them.
      lib: ["es2023", "dom"],
      module: "nodenext",
      types: [],
      strict: true,
      exactOptionalPropertyTypes: true,
      skipLibCheck: false,
      outDir: "dist"
    },
    include: ["*.ts"]
  })
}

/** Writes a strict tsconfig.json for sources that Node runs directly. */
export const writeNodeConfig = (folder, { include, ...options }) =>
  writeJson(join(folder, "tsconfig.json"), {
    compilerOptions: {
      target: "es2024",
      lib: ["es2024"],
      module: "nodenext",
      strict: true,
      exactOptionalPropertyTypes: true,
      allowImportingTsExtensions: true,
      noEmit: true,
      ...options
    },
    include
  })

/** The compilers of TypeScript. The two in the `tools` folder are the first releases of the oldest versions that docs/install.md allows. */
export const compilersOf = (tools) => ({
  oldest: join(tools, "node_modules", "typescript-oldest", "bin", "tsc"),
  oldestForEffect: join(tools, "node_modules", "typescript", "bin", "tsc"),
  newest: join(root, "node_modules", "typescript", "bin", "tsc")
})

/** Compiles the project with a compiler outside of it, and returns the version of the compiler. */
export const compile = async (folder, compiler, env) => {
  await run("node", [compiler, "-p", "."], { cwd: folder, env, seconds: 120 })
  return (await run("node", [compiler, "--version"], { cwd: folder, env, seconds: 30 })).trim().split(" ").at(-1)
}

/** Compiles the project with the oldest TypeScript, the oldest `lib` and the other module settings of docs/guides/frameworks.md. attw checks `node16`. */
export const compileWithOtherModules = async (folder, { newest, oldest }, env) => {
  const cases = [
    [oldest, { module: "nodenext" }],
    // With this setting, TypeScript 5 ignores `exports`. It would need seconds to check the libraries again.
    [oldest, { module: "commonjs", skipLibCheck: true }],
    [newest, { module: "commonjs" }],
    [newest, { module: "esnext", moduleResolution: "bundler" }]
  ]
  for (const [compiler, options] of cases) {
    writeNodeConfig(folder, { include: ["*.ts"], target: "es2022", lib: ["es2022"], types: [], ...options })
    await run("node", [compiler, "-p", "."], { cwd: folder, env, seconds: 120 })
  }
}
