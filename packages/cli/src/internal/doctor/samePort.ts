import { isUnspecified } from "@gc/core/Address"
import type { Configuration, ConfiguredTransport } from "@gc/core/Configuration"
import { defaultPort } from "@gc/core/NameResolver"
import * as Findings from "@gc/core/unstable/Findings"
import { addressOptions } from "../cluster/addressOptions.ts"
import type { Finding } from "./finding.ts"

/** The host and port to which a gc transport binds. `host` is undefined for all interfaces. */
interface Binding {
  readonly key: string
  readonly host: string | undefined
  readonly port: number
}

const known: ReadonlySet<string> = new Set(["tcp", "ws"])

const bindingOf = (entry: ConfiguredTransport, allowPlaintext: boolean): ReadonlyArray<Binding> => {
  const { key, security, settings } = entry
  if (!known.has(key) || typeof settings !== "object" || settings === null) return []
  const { port = defaultPort } = settings as { readonly port?: unknown }
  if (typeof port !== "number" || port === 0) return []
  const standard = security === "plain" && !allowPlaintext ? "127.0.0.1" : undefined
  const given = addressOptions(entry).host ?? standard
  return [{ key, port, host: given === undefined || isUnspecified(given) ? undefined : given }]
}

const collides = (one: Binding, other: Binding): boolean =>
  one.port === other.port && (one.host === undefined || other.host === undefined || one.host === other.host)

/** Finds two transports with the same port. Each could listen by itself, but the node cannot start. */
export const checkSamePort = ({ options, transports }: Configuration): ReadonlyArray<Finding> => {
  const bindings = transports.flatMap((entry) => bindingOf(entry, options.allowPlaintext ?? false))
  return bindings.flatMap((binding, index) => {
    const other = bindings.slice(0, index).find((each) => collides(each, binding))
    if (other === undefined) return []
    return [
      Findings.failed(
        "listen",
        `transport.${binding.key}`,
        "port_twice",
        `port ${binding.port} is also used by transport.${other.key}`
      )
    ]
  })
}
