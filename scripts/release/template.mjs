/** Uses a discovery that is made from the template in a TypeScript app that is compiled to CommonJS. */
import { cpSync } from "node:fs"
import { join } from "node:path"
import { root } from "../shared/bootstrap.mjs"
import { readManifest } from "../shared/sources.mjs"
import { run } from "./bounded.mjs"
import { tarballOf } from "./pack.mjs"
import { install, writeNodeConfig } from "./projects.mjs"

const template = "apps/third-party-discovery/template"

/** Builds, packs and installs the template. Then compiles the app with each module setting that can load it, and runs the result. */
export const useTemplateFromCommonJs = async ({ compilers: { newest, oldest, oldestForEffect }, env, folder }) => {
  const inApp = (command, ...args) => run(command, args, { cwd: folder, env, seconds: 120 })
  const names = ["@gc/node", "@gc/socket.io-adapter", "socket.io"]
  await install({ folder, template: "commonjs", type: "commonjs", names, env })
  cpSync(join(root, template), join(folder, "template"), { recursive: true })
  await inApp("node", newest, "-p", "template/tsconfig.build.json")
  await inApp("npm", "pack", "./template", "--ignore-scripts")
  await inApp("npm", "install", `./${tarballOf(readManifest(template))}`)

  const cases = [
    // With this setting, TypeScript 5 ignores `exports`.
    [oldest, "commonjs"],
    [oldestForEffect, "node20"],
    [newest, "commonjs"],
    [newest, "nodenext"]
  ]
  const emit = { noEmit: false, allowImportingTsExtensions: false }
  for (const [compiler, module] of cases) {
    writeNodeConfig(folder, { include: ["main.ts"], module, target: "es2022", lib: ["es2022"], types: [], ...emit })
    await inApp("node", compiler, "-p", ".")
    await inApp("node", "main.js")
  }
}
