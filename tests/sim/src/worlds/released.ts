import { join } from "node:path"
import { pathToFileURL } from "node:url"
import type { Input } from "@gc/core/protocol"
import { folderOf, unpackReleased } from "@gc/harness/released"
import { loadProtocol } from "../mutate.ts"
import type { Protocol } from "../types.ts"

/** The tags of the inputs that release 0.1.0 knows by another name. */
const formerTags: Partial<Record<Input["_tag"], string>> = { Lookup: "Look", LookupFailed: "LookFailed" }

const asReleased = (input: Input): Input =>
  input._tag in formerTags ? ({ ...input, _tag: formerTags[input._tag] } as Input) : input

/** Loads the protocol of release 0.1.0 from the history of this clone. */
export const loadReleased = async (): Promise<Protocol> => {
  await unpackReleased("0.1.0")
  const index = pathToFileURL(join(folderOf("0.1.0"), "packages/core/src/protocol/index.ts"))
  const { initial, members, step } = await loadProtocol(index.href)
  return { initial, members, step: (state, input, now) => step(state, asReleased(input), now) }
}
