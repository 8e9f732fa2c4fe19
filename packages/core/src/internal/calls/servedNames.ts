/** The two kinds of name that apps serve, which differ in their payloads (GC/1 section 11.2). */
import type { Calls } from "../../Calls.ts"

/** The prefix of a procedure's key in the metadata. */
export const prefix = "call."

/** The prefix of the key of a group of `@gc/rpc`. */
export const groupPrefix = "rpc."

/** Checks the name of a procedure. With its prefix, it has to fit into the 64 characters of a key. */
export const isProcedureName = (name: unknown): boolean =>
  typeof name === "string" && /^[A-Za-z0-9_.-]{1,59}$/.test(name)

export const aProcedureName = '1 to 59 letters, digits, "_", "." or "-"'

/**
 * Explains why a call found no server, if a member serves its name as the other kind. `node` is the member that was
 * called, or an empty string if any would do.
 */
export const wrongPairing = (calls: Calls, key: string, node: string): string | undefined => {
  const serverOf = (each: string) => calls.serversOf(each).find((server) => node === "" || server === node)
  const isGroup = key.startsWith(groupPrefix)
  const other = serverOf(isGroup ? prefix + key.slice(groupPrefix.length) : groupPrefix + key.slice(prefix.length))
  if (other === undefined || serverOf(key) !== undefined) return undefined
  return isGroup
    ? `${other} serves it as a procedure, not as a group; call it with @gc/rpc/Procedures, as an RPC that has this tag`
    : `${other} serves it as a group of @gc/rpc, not as a procedure; serve the group there with @gc/rpc/Procedures, and call each RPC by its tag`
}
