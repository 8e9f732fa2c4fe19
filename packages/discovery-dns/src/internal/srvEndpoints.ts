import type { LookupFailed } from "@gc/core/Discovery"
import * as Effect from "effect/Effect"
import type { Answer } from "./resolver/answers.ts"
import { type Endpoints, lowestTtl, type Resolve, resolveAll } from "./endpoints.ts"
import { literal } from "./resolver/names.ts"

type Family = "A" | "AAAA"

/**
 * The endpoints of SRV records: with the names of their targets, or with their addresses.
 *
 * Addresses come from the additional section of the response. Only those that are missing there are looked up. If any
 * target has an IPv6 address there, targets without one are looked up, too: a server omits the addresses that do not
 * fit.
 */
export const srvEndpoints = Effect.fnUntraced(function* (
  { additional, records, ttl }: Answer<"SRV">,
  hostType: "ip" | "hostname",
  resolve: Resolve
): Effect.fn.Return<Endpoints, LookupFailed> {
  const services = records.filter(({ target }) => target !== "")
  if (hostType === "hostname") {
    return { endpoints: services.map(({ port, target }) => ({ host: target, port })), ttl }
  }
  const targets = new Set(services.map(({ target }) => target))
  const included = new Map<string, Map<Family, Array<string>>>()
  const includedFamilies = new Set<Family>()
  for (const { address, name, type } of additional) {
    if (!targets.has(name)) continue
    includedFamilies.add(type)
    included.getOrInsert(name, new Map()).getOrInsert(type, []).push(address)
  }
  const families: ReadonlyArray<Family> = includedFamilies.size === 0 ? ["A", "AAAA"] : [...includedFamilies]
  const resolved = yield* resolveAll([...targets], (target) => {
    // RFC 2782 requires a name here. An address cannot be looked up, and the peer would be missing.
    if (literal(target) !== undefined) return Effect.succeed({ target, hosts: [target], ttl: undefined })
    const addresses = included.get(target)
    const hosts = [...(addresses?.values() ?? [])].flat()
    const missing = families.filter((family) => addresses?.has(family) !== true)
    if (missing.length === 0) return Effect.succeed({ target, hosts, ttl: undefined })
    return Effect.map(resolve(`${target}.`, missing), (answers) => ({
      target,
      hosts: [...hosts, ...answers.flatMap((answer) => answer.records.filter((each) => typeof each === "string"))],
      ttl: lowestTtl(answers)
    }))
  })
  const hostsOf = new Map(resolved.map(({ hosts, target }) => [target, hosts]))
  return {
    endpoints: services.flatMap(({ port, target }) =>
      (hostsOf.get(target) ?? []).map((host) => ({ host, port, via: `${target}.` }))
    ),
    ttl: lowestTtl([{ ttl }, ...additional.filter(({ name }) => targets.has(name)), ...resolved])
  }
})
