import type { ConfiguredTransport } from "@gc/core/Configuration"
import * as StreamOptions from "@gc/core/StreamOptions"
import * as Result from "effect/Result"

/**
 * Reads the options `host` and `advertise` of a transport as the node does: an interface in `host` becomes its address. An option
 * that only the transport itself can read, such as a `wss://` URL, is `undefined`.
 */
export const addressOptions = ({ settings }: ConfiguredTransport) => {
  const { advertise, host } = StreamOptions.entry.fields
  const given: { readonly advertise?: unknown; readonly host?: unknown } = Object(settings)
  return {
    host: Result.getOrUndefined(host.read(given.host, "host")),
    advertise: Result.getOrUndefined(advertise.read(given.advertise, "advertise"))
  }
}
