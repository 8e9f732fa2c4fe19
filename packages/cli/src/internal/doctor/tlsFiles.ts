import type { Configuration, ConfiguredTransport } from "@gc/core/Configuration"
import * as Findings from "@gc/core/unstable/Findings"
import * as Machine from "@gc/core/unstable/Machine"
import * as Sockets from "@gc/core/unstable/Sockets"
import * as Effect from "effect/Effect"
import * as Option from "effect/Option"
import { readFileSync } from "node:fs"
import { dirname, resolve } from "node:path"
import { messageOf } from "../failure.ts"
import type { Material } from "./certificates.ts"
import type { Finding } from "./finding.ts"

const files = ["certFile", "keyFile", "caFile"] as const

const stringOption = (value: unknown, key: string): string | undefined => {
  if (typeof value !== "object" || value === null || !(key in value)) return undefined
  const found = (value as Readonly<Record<string, unknown>>)[key]
  return typeof found === "string" ? found : undefined
}

/** Resolves a path of a configuration file: `~/` is the home directory, other paths are relative to the file. */
const resolvePath = (path: string, source: string): string =>
  path.startsWith("~/")
    ? resolve(
        Option.getOrElse(Machine.home(), () => "~"),
        path.slice(2)
      )
    : resolve(source.startsWith("/") ? dirname(source) : ".", path)

/**
 * Reads the certificates of a transport with the settings `tls.certFile`, `tls.keyFile` and `tls.caFile`, as `tcp` has them. Returns a finding
 * if a file cannot be read, and `undefined` if there are no such settings.
 */
export const materialOf = Effect.fnUntraced(function* (
  { options, source }: Configuration,
  { key, settings }: ConfiguredTransport
): Effect.fn.Return<Material | Finding | undefined> {
  const tls =
    typeof settings === "object" && settings !== null && "tls" in settings ? (settings.tls as unknown) : undefined
  const [certFile, keyFile, caFile] = files.map((name) => stringOption(tls, name))
  if (certFile === undefined || keyFile === undefined || caFile === undefined) return undefined
  const read = new Map<string, string>()
  for (const [name, path] of [
    ["certFile", certFile],
    ["keyFile", keyFile],
    ["caFile", caFile]
  ] as const) {
    const place = resolvePath(path, source)
    try {
      read.set(name, yield* Sockets.pemFileText(readFileSync(place)))
    } catch (error) {
      return Findings.failed("tls", place, "file_unreadable", `transport.${key}.tls.${name}: ${messageOf(error)}`)
    }
  }
  return {
    certFile: resolvePath(certFile, source),
    keyFile: resolvePath(keyFile, source),
    caFile: resolvePath(caFile, source),
    cert: read.get("certFile") ?? "",
    key: read.get("keyFile") ?? "",
    ca: read.get("caFile") ?? "",
    node: options.node
  }
})
