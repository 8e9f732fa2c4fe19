import * as Address from "@gc/core/Address"
import * as Effect from "effect/Effect"
import * as Stream from "effect/Stream"
import type { BrokenSource, Registry } from "./registry.ts"

const announceLate = ({ announced }: Registry) =>
  Effect.acquireRelease(
    Effect.sync(() => {
      const entry = {}
      setImmediate(() => announced.add(entry))
      return entry
    }),
    (entry) => Effect.sync(() => announced.delete(entry))
  )

/** Sources that announce or withdraw nodes incorrectly. */
export const brokenAnnouncing: ReadonlyArray<BrokenSource> = [
  {
    name: "announces before its looks run",
    change: (source, registry) => ({
      ...source,
      looks: (context) => {
        registry.announced.add({})
        return source.looks(context)
      }
    }),
    caughtBy: ["announces no node before it runs"]
  },
  {
    name: "does not withdraw",
    change: (source, registry) => ({
      ...source,
      looks: (context) => Stream.onExit(source.looks(context), () => Effect.sync(() => registry.announced.add({})))
    }),
    caughtBy: ["announces a node while it runs, and withdraws it at the end"]
  },
  {
    name: "withdraws all nodes",
    change: (source, registry) => ({
      ...source,
      looks: (context) => Stream.onExit(source.looks(context), () => Effect.sync(() => registry.announced.clear()))
    }),
    caughtBy: ["announces and withdraws each node separately"]
  },
  {
    name: "withdraws all incarnations of a node",
    change: (source, registry) => ({
      ...source,
      looks: (context) =>
        Stream.onExit(source.looks(context), () =>
          Effect.sync(() => {
            for (const entry of registry.announced) {
              if (entry.self?.name === context.self.name) registry.announced.delete(entry)
            }
          })
        )
    }),
    caughtBy: ["keeps a restarted node announced when its old incarnation ends late"]
  },
  {
    name: "announces another address",
    change: (source) => ({
      ...source,
      looks: (context) =>
        source.looks({ ...context, self: { ...context.self, addresses: [Address.make("tcp", "127.0.0.1", 1)] } })
    }),
    caughtBy: ["lets announced nodes of one cluster find each other until they stop"]
  },
  {
    name: "does not separate clusters",
    change: (source) => ({
      ...source,
      looks: (context) => source.looks({ ...context, self: { ...context.self, cluster: "one" } })
    }),
    caughtBy: ["finds no node of another cluster"]
  },
  {
    name: "announces only the first address",
    change: (source) => ({
      ...source,
      looks: (context) => source.looks({ ...context, self: { ...context.self } })
    }),
    caughtBy: ["finds a node at its new address"]
  },
  {
    name: "withdraws when a lookup fails",
    change: (source, registry) => ({
      ...source,
      looks: (context) =>
        Stream.tap(source.looks(context), (lookup) =>
          Effect.sync(() => (lookup._tag === "Unknown" ? registry.announced.clear() : undefined))
        )
    }),
    caughtBy: ["keeps a node announced after a failed look"]
  },
  {
    name: "finds no peers with announce: false",
    change: (source) => ({
      ...source,
      looks: (context) => (context.announce === false ? Stream.never : source.looks(context))
    }),
    caughtBy: ["finds the other nodes with announce: false"]
  },
  {
    name: "ignores announce: false",
    change: (source) => ({ ...source, looks: (context) => source.looks({ ...context, announce: true }) }),
    caughtBy: ["announces no node with announce: false"]
  },
  {
    name: "withdraws other nodes at the end of an unannounced one",
    change: (source, registry) => ({
      ...source,
      looks: (context) =>
        Stream.onExit(source.looks(context), () =>
          Effect.sync(() => (context.announce === false ? registry.announced.clear() : undefined))
        )
    }),
    caughtBy: ["announces no node with announce: false"]
  },
  {
    name: "announces a node after an interruption",
    change: (source, registry) => ({
      ...source,
      looks: (context) =>
        Stream.unwrap(Effect.as(announceLate(registry), source.looks({ ...context, announce: false })))
    }),
    caughtBy: ["withdraws the node whenever it is interrupted"]
  },
  {
    name: "cannot be interrupted during a look",
    change: (source, registry) => ({
      ...source,
      looks: (context) =>
        Stream.onExit(source.looks(context), () => (registry.peers === "silent" ? Effect.never : Effect.void))
    }),
    caughtBy: ["can be interrupted while it waits for a reply, and leaves nothing open"]
  }
]
