import type { Configuration } from "./resolvConf.ts"
import { formatServer, type Server } from "./servers.ts"

/** The time for which a server that failed or was silent is queried last, in milliseconds. */
const demotionMillis = 30_000

/** The order in which servers are queried. It lasts for all lookups of a resolver. */
export class ServerOrder {
  readonly #demotedUntil: Map<string, number> = new Map()
  #rotation = 0

  /** Returns the servers, those that failed recently last. With `rotate`, each call begins with the next one. */
  servers({ rotate, servers }: Configuration, now: number): ReadonlyArray<Server> {
    const first = rotate ? this.#rotation++ % servers.length : 0
    const rotated = [...servers.slice(first), ...servers.slice(0, first)]
    const isDemoted = (server: Server): boolean => (this.#demotedUntil.get(formatServer(server)) ?? 0) > now
    return [...rotated.filter((server) => !isDemoted(server)), ...rotated.filter(isDemoted)]
  }

  demote(server: string, now: number): void {
    this.#demotedUntil.set(server, now + demotionMillis)
  }

  restore(server: string): void {
    this.#demotedUntil.delete(server)
  }
}
