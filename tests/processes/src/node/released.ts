/**
 * A node process of a release: the same program, with the packages of that release. It fails when it receives a frame that the release
 * does not know.
 */
import type { Connection } from "@gc/core/Transport"
import { folderOf, type Release } from "@gc/harness/released"
import * as Effect from "effect/Effect"
import { registerHooks } from "node:module"
import { join } from "node:path"
import { pathToFileURL } from "node:url"
import { mapConnections } from "./connections.ts"
import { report } from "./reporter.ts"

const release = process.argv[2] as Release
const folder = folderOf(release)
const parentURL = pathToFileURL(join(folder, "index.js")).href

registerHooks({
  resolve: (specifier, context, next) => {
    const usesReleased = specifier.startsWith("@gc/") && !specifier.startsWith("@gc/harness/")
    return next(specifier, usesReleased ? { ...context, parentURL } : context)
  }
})

const wire = release === "0.0.1" ? "protocol" : "protocol/wire"
const frames = pathToFileURL(join(folder, "packages/core/src", wire, "frames.ts")).href
const { frameType } = (await import(frames)) as { readonly frameType: Readonly<Record<string, number>> }
const { capabilities } = await import("@gc/core/protocol")

const knownTypes = new Set(Object.values(frameType))

/** Describes a frame that this release does not know or misreads. */
const misreadFrame = (frame: Uint8Array, node: string): string | undefined => {
  const [type = 0, countHigh, countLow, length = 0] = frame
  if (!knownTypes.has(type)) return `of type 0x${type.toString(16)}`
  if (type !== frameType["peers"] || countHigh !== 0 || countLow !== 1 || "moves" in capabilities) return undefined
  // A list of one usually names its receiver. One that names the sender announces changed addresses, which the first release misreads.
  const name = Buffer.from(frame.subarray(4, 4 + length)).toString()
  return name === node ? undefined : `PEERS with only ${name}`
}

const checked =
  (node: string) =>
  (connection: Connection): Connection => ({
    ...connection,
    receive: Effect.tap(connection.receive, (frames) =>
      Effect.forEach(frames, (frame) => {
        const misread = misreadFrame(frame, node)
        return misread === undefined
          ? Effect.void
          : report({ event: "failed", message: `a node of ${release} received a frame ${misread}` })
      })
    )
  })

const { serve } = await import("./serve.ts")
serve((transport, node) => mapConnections(transport, checked(node)))
