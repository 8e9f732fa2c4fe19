import type { Connection, Transport } from "@gc/core/Transport"
import * as Effect from "effect/Effect"

/** A transport that applies `f` to each connection, dialed or accepted. */
export const mapConnections = (
  transport: Transport["Service"],
  f: (connection: Connection) => Connection
): Transport["Service"] => ({
  ...transport,
  listen: (security) =>
    Effect.map(transport.listen(security), (listener) => ({
      // A getter, since they change with the addresses of the machine.
      get addresses() {
        return listener.addresses
      },
      accept: Effect.map(listener.accept, f)
    })),
  dial: Object.assign((...given: Parameters<typeof transport.dial>) => Effect.map(transport.dial(...given), f), {
    knock: transport.dial.knock
  })
})
