// These types only check the plugin. They aren't part of the built package, which has no dependencies.
import type { RegistryPlugin } from "@gc/node"
import { connect, decode, encode, type Login } from "./etcd.ts"

/** The options as `open` receives them, with their defaults. */
interface Settings extends Login {
  readonly prefix: string
}

interface Entry {
  readonly cluster: string
  readonly instance: string
  readonly addresses: ReadonlyArray<string>
}

interface Context {
  readonly signal: AbortSignal
}

// gc calls this once for each node. It keeps that node's state, and doesn't wait for the server.
const open = ({ lease, prefix, ...login }: Settings & { readonly lease: number }) => {
  const post = connect(login)
  // The cluster's name is encoded, because a slash in it could lead to the keys of another cluster.
  const folderOf = (cluster: string) => `${prefix}/${encodeURIComponent(cluster)}`
  let leaseId: string | undefined

  return {
    // Returns "created" if the entry was missing, which warns gc that etcd may have lost its data.
    async announce({ addresses, cluster, instance }: Entry, { signal }: Context) {
      const kept = leaseId === undefined ? undefined : await post("lease/keepalive", { ID: leaseId }, signal)
      if (kept?.result?.TTL === undefined) {
        leaseId = (await post("lease/grant", { TTL: Math.ceil(lease / 1_000) }, signal)).ID
      }
      // etcd keeps every version of a key, so only write the entry if it is missing or has changed.
      const [key, value] = [encode(`${folderOf(cluster)}/${instance}`), encode(addresses.join(" "))]
      const compare = [
        { key, target: "VALUE", value },
        { key, target: "LEASE", lease: leaseId }
      ]
      const failure = [{ request_put: { key, value, lease: leaseId, prev_kv: true } }]
      const { responses, succeeded } = await post("kv/txn", { compare, failure }, signal)
      return succeeded || responses?.[0]?.response_put?.prev_kv ? "renewed" : "created"
    },

    // Revoking a lease deletes its keys.
    async withdraw(_self: Entry, { signal }: Context) {
      if (leaseId !== undefined) await post("lease/revoke", { ID: leaseId }, signal)
    },

    async list(cluster: string, { limit, signal }: Context & { readonly limit: number }) {
      const folder = folderOf(cluster)
      // "0" is the character after "/", so this range contains every key in the folder.
      const range = { key: encode(`${folder}/`), range_end: encode(`${folder}0`), limit }
      const { kvs = [] } = await post("kv/range", range, signal)
      return kvs.map(({ key, value = "" }) => ({
        instance: decode(key).slice(folder.length + 1),
        addresses: decode(value).split(" ")
      }))
    }
  }
}

export const plugin = {
  kind: "discovery",
  key: "etcd",
  plain: 2,
  options: {
    url: { type: "text", description: "The client URL of etcd.", default: "http://127.0.0.1:2379" },
    prefix: { type: "text", description: "The prefix for all keys that gc uses.", default: "gc" },
    user: { type: "text", description: "The name of the etcd user.", otherwise: "no authentication" },
    password: { type: "secret", description: "The password of that user.", otherwise: "none" }
  },
  open
} as const satisfies RegistryPlugin<Settings>

/** The entry `discovery.etcd` of a configuration. gc adds `lease`, `interval` and `timeout` to every registry. */
export type Options = Partial<Settings & Record<"lease" | "interval" | "timeout", string | number>>

declare module "@gc/node" {
  interface DiscoverySettings {
    readonly etcd?: Options | undefined
  }
}
