/**
 * This custom discovery is a registry. Each node keeps writing its addresses to a file in a shared folder, and removes
 * the file when it leaves.
 */
import type { Discovery } from "@gc/core"
import { existsSync } from "node:fs"
import { mkdir, readdir, readFile, rename, rm, stat, writeFile } from "node:fs/promises"
import { basename, join } from "node:path"

/** Lets a configuration select this discovery: `{ "discovery": { "shared-folder": { "folder": "/run/orders" } } }` */
export const plugin: Discovery.RegistryPlugin<{ readonly folder: string }> = {
  kind: "discovery",
  key: "shared-folder",
  plain: 2,
  options: { folder: { type: "text", description: "The folder in which the nodes write their addresses." } },
  open: ({ folder, lease }) => ({
    announce: ({ cluster, instance, addresses }) => write(join(folder, `${instance}.node`), cluster, addresses),
    withdraw: ({ instance }) => rm(join(folder, `${instance}.node`), { force: true }),
    list: (cluster) => read(folder, cluster, lease)
  })
}

/** Replaces the file atomically. Its first line is the cluster, and the others are the addresses. */
const write = async (file: string, cluster: string, addresses: ReadonlyArray<string>) => {
  const result = existsSync(file) ? "renewed" : "created"
  await mkdir(join(file, ".."), { recursive: true })
  await writeFile(`${file}.new`, [cluster, ...addresses].join("\n"))
  await rename(`${file}.new`, file)
  return result
}

/** A file counts for one lease after it was written, so the clocks of the machines have to agree. */
const read = async (
  folder: string,
  cluster: string,
  lease: number
): Promise<ReadonlyArray<Discovery.RegistryEntry>> => {
  const entries: Array<Discovery.RegistryEntry> = []
  if (!existsSync(folder)) return entries
  for (const name of (await readdir(folder)).filter((each) => each.endsWith(".node"))) {
    try {
      if ((await stat(join(folder, name))).mtimeMs < Date.now() - lease) continue
      const [listedIn, ...addresses] = (await readFile(join(folder, name), "utf8")).split("\n")
      if (listedIn === cluster) entries.push({ instance: basename(name, ".node"), addresses })
    } catch (error) {
      // A node may leave while the folder is being read.
      if ((error as NodeJS.ErrnoException).code !== "ENOENT") throw error
    }
  }
  return entries
}
