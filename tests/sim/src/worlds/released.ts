import { join } from "node:path"
import { pathToFileURL } from "node:url"
import { releasedFolder, unpackReleased } from "@gc/harness/lastRelease"
import { loadProtocol } from "../mutate.ts"
import type { Protocol } from "../types.ts"

/** Loads the protocol of the last release from the history of this clone. */
export const loadReleased = async (): Promise<Protocol> => {
  await unpackReleased()
  return loadProtocol(pathToFileURL(join(releasedFolder, "packages/core/src/protocol/index.ts")).href)
}
