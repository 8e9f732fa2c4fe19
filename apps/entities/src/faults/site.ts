/** Test sites: a fleet of runners, with its database and network. */
import { makeNetwork, type Network } from "@gc/harness/network"
import { postgres, type Server } from "@gc/harness/postgres"
import { loopbackSlots } from "@gc/harness/slots"
import { folder } from "@gc/harness/start"
import * as Effect from "effect/Effect"
import { join } from "node:path"
import { type RunnerFleet, makeFleet } from "../harness/fleet.ts"
import type { Shop, System } from "../messages.ts"

export interface Plan {
  readonly system: System
  readonly database: "sqlite" | "postgres"
  /** Whether each runner has a network namespace, so that faults can cut it off. */
  readonly namespaces?: boolean | undefined
  readonly runners?: number | undefined
  readonly shop?: Partial<Omit<Shop, "database" | "system">> | undefined
}

export interface Site {
  readonly fleet: RunnerFleet
  readonly network: Network | undefined
  readonly server: Server | undefined
}

/** 60 carts. The first runner calls each of them ten times per second, the others twice. Locks last as long as Effect's default. */
const defaults = { carts: 60, callEvery: [100, 500], lockExpiration: 35_000 } as const

/** Makes a site whose runners have not started yet. It ends when the scope closes. */
export const prepareSite = Effect.fnUntraced(function* ({
  database,
  namespaces = false,
  runners = 3,
  shop,
  system
}: Plan) {
  const network = namespaces ? yield* makeNetwork(runners) : undefined
  const server = database === "postgres" ? yield* postgres() : undefined
  const fleet = yield* makeFleet(network?.slots ?? (yield* loopbackSlots(runners)), {
    ...defaults,
    ...shop,
    system,
    database:
      server === undefined
        ? { file: join(yield* folder, "shop.sqlite") }
        : { url: server.url, ...(namespaces && { socket: server.socket }) }
  })
  return { fleet, network, server } satisfies Site
})

/** Makes a site, and starts its runners. */
export const openSite = (plan: Plan) => Effect.tap(prepareSite(plan), ({ fleet }) => fleet.open)
