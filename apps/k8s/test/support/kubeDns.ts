/** A DNS server that answers like CoreDNS for headless Services, with NXDOMAIN for a Service without pods. */
import { a, dnsServer, type Handler, srv, zone } from "@gc/harness/dnsServer"
import { until } from "@gc/harness/until"
import * as Effect from "effect/Effect"

interface Listed {
  readonly name: string
  readonly address: string
}

/** The DNS zone of the namespace. */
const namespace = "default.svc.cluster.local"

/** The resolv.conf of a pod. */
export const resolvConf = (server: string): string =>
  `search ${namespace} svc.cluster.local cluster.local\nnameserver ${server}\noptions ndots:5\n`

/** The DNS server of a Service with the port `gc`. */
interface KubeDns {
  /** Replaces the pods of the Service. */
  readonly list: (pods: ReadonlyArray<Listed>) => void
  /** The queried names, in order. */
  readonly queried: ReadonlyArray<string>
  /** Waits until a name has been queried. */
  readonly untilQueried: (name: string) => Effect.Effect<void>
}

const ttl = 5

/** The flags of CoreDNS's responses: authoritative, recursion desired and recursion available. */
const flags = 0x0580

const zoneOf = (domain: string, port: number, pods: ReadonlyArray<Listed>): Handler =>
  zone(
    pods.flatMap(({ address, name }) => [
      a(domain, address, ttl),
      a(`${name}.${domain}`, address, ttl),
      srv(`_gc._tcp.${domain}`, `${name}.${domain}`, port, ttl)
    ]),
    { flags, addsTargets: true }
  )

/** Serves port 53 of an address until the scope closes. Fails with the system error, such as `EACCES` without root. */
export const makeKubeDns = Effect.fnUntraced(function* (service: string, port: number, address: string) {
  const domain = `${service}.${namespace}`
  const server = yield* Effect.catchDefect(dnsServer(zoneOf(domain, port, []), address, 53), (error) =>
    Effect.fail(error as { readonly code: string })
  )
  const queried = (): ReadonlyArray<string> => server.queries.map(({ name }) => name.toLowerCase())
  const dns: KubeDns = {
    get queried() {
      return queried()
    },
    list: (pods) => (server.handle = zoneOf(domain, port, pods)),
    untilQueried: (name) => until(`a query for ${name}`, () => queried().includes(name), queried)
  }
  return dns
})
