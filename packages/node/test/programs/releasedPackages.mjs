// The modules of this checkout and of the last release, for programs that run both in one process.
import { releasedFolder } from "@gc/harness/lastRelease"
import { pathToFileURL } from "node:url"

const load = async (packages) => {
  const from = (path) => import(new URL(path, packages).href)
  return {
    Cluster: await from("core/src/cluster/Cluster.ts"),
    ClusterRpc: await from("rpc/src/index.ts"),
    Procedures: await from("rpc/src/Procedures.ts"),
    Static: await from("discovery-static/src/index.ts"),
    Tcp: await from("transport-tcp/src/index.ts"),
    join: (await from("node/src/index.ts")).join
  }
}

export const current = await load(new URL("../../../", import.meta.url))
export const released = await load(pathToFileURL(`${releasedFolder}/packages/`))
