import type { Address } from "@gc/core/Address"
import type { Connection, Transport } from "@gc/core/Transport"
import * as Effect from "effect/Effect"

/** A transport that applies `f` to each accepted connection, and to each dialed one with its address. */
export const mapConnections = (
  transport: Transport["Service"],
  f: (connection: Connection, dialed?: Address) => Connection
): Transport["Service"] => ({
  ...transport,
  listen: (security) =>
    Effect.map(transport.listen(security), (listener) => ({
      // A getter, since they change with the addresses of the machine.
      get addresses() {
        return listener.addresses
      },
      accept: Effect.map(listener.accept, (connection) => f(connection))
    })),
  dial: Object.assign(
    (...given: Parameters<typeof transport.dial>) =>
      Effect.map(transport.dial(...given), (connection) => f(connection, given[0])),
    {
      knock: transport.dial.knock
    }
  )
})
