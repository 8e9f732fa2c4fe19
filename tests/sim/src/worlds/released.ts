import { join } from "node:path"
import { pathToFileURL } from "node:url"
import { folderOf, unpackReleased } from "@gc/harness/released"
import { loadProtocol } from "../mutate.ts"
import type { Protocol } from "../types.ts"

/** Loads the protocol of release 0.1.0 from the history of this clone. */
export const loadReleased = async (): Promise<Protocol> => {
  await unpackReleased("f3360b39")
  return loadProtocol(pathToFileURL(join(folderOf("f3360b39"), "packages/core/src/protocol/index.ts")).href)
}
