/** The registry from the guide "Write a discovery". */
import type { Discovery } from "@gc/core"
import * as fs from "node:fs/promises"

export const plugin = {
  kind: "discovery",
  key: "folder",
  plain: 2,
  options: {
    path: { type: "text", description: "The folder that all nodes share." }
  },
  open({ path, lease }) {
    const folderOf = (cluster: string) => `${path}/cluster-${encodeURIComponent(cluster)}`
    const fileOf = ({ cluster, instance }: Discovery.OwnEntry) => `${folderOf(cluster)}/${instance}.json`
    return {
      async announce(entry) {
        const file = fileOf(entry)
        const text = JSON.stringify({ ...entry, expiresAt: Date.now() + lease })
        await fs.mkdir(folderOf(entry.cluster), { recursive: true })
        // Renaming the finished file keeps other nodes from reading half of it.
        await fs.writeFile(`${file}.tmp`, text)
        await fs.rename(`${file}.tmp`, file)
      },
      async withdraw(entry) {
        await fs.rm(fileOf(entry), { force: true })
      },
      async list(cluster) {
        const folder = folderOf(cluster)
        // The folder is missing until the first node has announced itself.
        const names = await fs.readdir(folder).catch((error) => {
          if (error.code === "ENOENT") return []
          throw error
        })
        const files = names.filter((name) => name.endsWith(".json"))
        const texts = await Promise.all(files.map((file) => fs.readFile(`${folder}/${file}`, "utf8")))
        return texts
          .filter((text) => text !== "")
          .map((text) => JSON.parse(text))
          .filter(({ expiresAt }) => expiresAt > Date.now())
      }
    }
  }
} satisfies Discovery.RegistryPlugin<{ path: string }>
