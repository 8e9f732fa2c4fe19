/**
 * Apps serve two kinds of name: single procedures, and groups of `@gc/rpc`. Their payloads differ, so this file
 * explains the error of calling one as the other (GC/1 section 11.2).
 */
import type { Calls } from "./calls.ts"
import { groupEntry, procedureEntry } from "../protocol/names.ts"
import { maxSamples } from "./members.ts"

/** The prefix of the metadata key under which a procedure is published. */
export const prefix: string = procedureEntry.key

/** The prefix of the metadata key under which a group of `@gc/rpc` is published. */
export const groupPrefix: string = groupEntry.key

/** Checks the name of a procedure. With its prefix, it has to fit into the 64 characters of a key. */
export const isProcedureName = (name: unknown): boolean =>
  typeof name === "string" && /^[A-Za-z0-9_.-]{1,59}$/.test(name)

export const aProcedureName = '1 to 59 letters, digits, "_", "." or "-"'

/** The usual reason why a particular node doesn't serve a name. Advice about the app's code has to come after it. */
const mayBeStopping = "perhaps because it is shutting down"

/** Explains `notServed`. `node` is empty if any member would do, and `how` says how to serve the name in the caller's API. */
export const notServedText = (name: string, node: string, how: string): string =>
  node === ""
    ? `no member is serving ${name}, perhaps because its only server is shutting down; otherwise, start a node that serves it`
    : `${node} is not serving ${name}, ${mayBeStopping}; if it isn't, ${how} on that node`

/**
 * Builds a hint that lists the groups on offer when a procedure wasn't found, or the procedures when a group wasn't.
 * Callers can't see the RPCs inside a group, so any of them may be what the user meant.
 */
const otherKind = (calls: Calls, isGroup: boolean, node: string): string | undefined => {
  const samples = calls.samplesOf(isGroup ? prefix : groupPrefix)
  const servers = new Map(
    samples.filter((each) => node === "" || each.node === node).map((each) => [each.name, each.node])
  )
  if (servers.size === 0) return undefined
  const shown = [...servers].slice(0, maxSamples).map(([name, server]) => `"${name}" on ${server}`)
  const list = `${shown.join(", ")}${servers.size > maxSamples ? " and more" : ""}`
  const missing = `${node === "" ? "no member is" : `${node} is not`} serving it as a ${isGroup ? "group" : "procedure"}`
  const fix = isGroup
    ? `if you mean a procedure (${list}), call it with @gc/rpc/Procedures`
    : `if it is an RPC in a group of @gc/rpc (${list}), serve that group there with @gc/rpc/Procedures`
  return `${missing}${node && `, ${mayBeStopping}`}; ${fix}; otherwise, ${node === "" ? "start a node that serves it" : "serve it on that node"}`
}

/**
 * Explains why a call found no server, if the user may have confused a procedure with a group of `@gc/rpc`. `node` is
 * the member that was called, or an empty string if any would do.
 */
export const wrongPairing = (calls: Calls, key: string, node: string): string | undefined => {
  const serverOf = (each: string) => calls.serversOf(each).find((server) => node === "" || server === node)
  const isGroup = key.startsWith(groupPrefix)
  const other = serverOf(isGroup ? prefix + key.slice(groupPrefix.length) : groupPrefix + key.slice(prefix.length))
  if (serverOf(key) !== undefined) return undefined
  if (other === undefined) return otherKind(calls, isGroup, node)
  return isGroup
    ? `${other} serves it as a procedure, not as a group; call it with @gc/rpc/Procedures, as an RPC that has this tag`
    : `${other} serves it as a group of @gc/rpc, not as a procedure; serve the group there with @gc/rpc/Procedures, and call each RPC by its tag`
}
