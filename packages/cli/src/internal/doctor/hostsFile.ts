import { decodeText } from "@gc/core/unstable/FileText"
import { readFileSync } from "node:fs"
import { join } from "node:path"
import { type Finding, warning } from "./finding.ts"

/** The setting of the source `dns` with the names to look up. */
export interface Settings {
  readonly domain: string | ReadonlyArray<string>
}

const hostsFile =
  process.platform === "win32"
    ? join(process.env["SystemRoot"] ?? "C:\\Windows", "System32", "drivers", "etc", "hosts")
    : "/etc/hosts"

const canonical = (name: string): string => name.replace(/\.$/, "").toLowerCase()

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

/** Warns of names that are only in the hosts file of this machine, because the source `dns` queries only DNS servers. */
export const checkHostsFile = ({ domain }: Settings, path = hostsFile): ReadonlyArray<Finding> => {
  const lines = read(path)
  return [domain].flat().flatMap((name) => {
    const found = lines.filter(([, ...names]) => names.some((each) => canonical(each) === canonical(name)))
    if (found.length === 0) return []
    const addresses = found.map(([address]) => address).join(", ")
    return [warning("dns", name, "only_in_hosts_file", `${path}: ${addresses}`)]
  })
}
