import { decodeText } from "@gc/core/unstable/Machine"
// oxlint-disable-next-line no-restricted-imports -- only the doctor reads this file
import { readFileSync } from "node:fs"
import { canonical } from "./resolver/names.ts"

/** The path of this machine's hosts file. */
export const hostsFile: string =
  process.platform === "win32"
    ? `${process.env["SystemRoot"] ?? "C:\\Windows"}\\System32\\drivers\\etc\\hosts`
    : "/etc/hosts"

/** The lines of a hosts file without comments: an address and its names. Empty if the file cannot be read. */
const read = (path: string): ReadonlyArray<ReadonlyArray<string>> => {
  try {
    const bytes = readFileSync(path)
    // Names and addresses are ASCII, so any other encoding only affects the comments.
    const lines = (decodeText(bytes) ?? bytes.toString("latin1")).split(/[\r\n]/)
    return lines.map((line) => line.replace(/#.*/, "").trim().split(/\s+/))
  } catch {
    return []
  }
}

/** Returns the addresses that the hosts file has for a domain. */
export const addressesInHostsFile = (domain: string, path = hostsFile): ReadonlyArray<string> =>
  read(path).flatMap(([address = "", ...names]) =>
    names.some((name) => canonical(name) === canonical(domain)) ? [address] : []
  )
