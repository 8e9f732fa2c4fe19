import type { ConfiguredTransport } from "@gc/core/Configuration"
import type { Advertise } from "@gc/core/StreamOptions"
import * as Sockets from "@gc/core/unstable/Sockets"
import * as Result from "effect/Result"

/**
 * Reads the options `host` and `advertise` of a transport as the node does: an interface in `host` becomes its address. An option
 * that only the transport itself can read, such as a `wss://` URL, is `undefined`.
 */
export const addressOptions = ({
  settings
}: ConfiguredTransport): { readonly host: string | undefined; readonly advertise: Advertise | undefined } => {
  const { advertise, host } = Sockets.entry.fields
  const given: { readonly advertise?: unknown; readonly host?: unknown } = Object(settings)
  return {
    host: Result.getOrUndefined(host.read(given.host, "host")),
    advertise: Result.getOrUndefined(advertise.read(given.advertise, "advertise"))
  }
}
