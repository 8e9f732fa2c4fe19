/** Compares the table of gc's metadata keys with the one in the comment of `Cluster`, and with the one package that can't import it. */
import { globSync, readFileSync } from "node:fs"
import { join } from "node:path"
import { describe, expect, it } from "vitest"
import { ownKeys } from "../../packages/core/src/observer/internal/ownEntries.ts"
import { isEntryOf } from "../../packages/core/src/protocol/wire/ownKeys.ts"
import { root } from "../shared/bootstrap.mjs"

const read = (file) => readFileSync(join(root, file), "utf8")

describe("gc's metadata keys", () => {
  it("are all listed in the comment of the Cluster module, each with an example that gc recognises", () => {
    const section = read("packages/core/src/cluster/Cluster.ts").split("*/")[0]
    const rows = Array.from(section.matchAll(/^ \* \| `(.+?)` \| `(.+?)` \|/gm), ([, key, value]) => ({ key, value }))
    const kinds = Object.values(ownKeys)
    expect(rows.map(({ key }) => key.replace(/NAME$/, ""))).toEqual(kinds.map(({ key }) => key))
    expect(rows.filter(({ key, value }, index) => !isEntryOf(kinds[index], key, value))).toEqual([])
  })

  it("include those of the socket.io adapter, which only depends on @gc/node", () => {
    const source = globSync("packages/socket.io-adapter/src/**/*.ts", { cwd: root }).map(read).join("\n")
    const { socketIo, socketIoRelay } = ownKeys
    expect(source).toContain(`channel = "${socketIo.key}"`)
    expect(source).toContain(`}${socketIoRelay.key.slice(socketIo.key.length)}\``)
  })
})
