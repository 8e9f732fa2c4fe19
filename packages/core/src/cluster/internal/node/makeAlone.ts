/** Nodes that neither listen nor dial. */
import * as Effect from "effect/Effect"
import * as References from "effect/References"
import type * as Scope from "effect/Scope"
import * as Discovery from "../../../discovery/Discovery.ts"
import { ConnectError } from "../../../errors/ClusterError.ts"
import type { Diagnosis } from "../../../errors/internal/diagnosis.ts"
import { ProtocolUnsupported, TransportError } from "../../../errors/TransportError.ts"
import * as Peer from "../../../nodes/Peer.ts"
import * as Transport from "../../../transport/Transport.ts"
import { orNoPeer } from "../handshake/connectErrors.ts"
import type { Service } from "../service.ts"
import { makeCluster } from "./makeCluster.ts"

/** The transport of a node without a configuration. It does not listen, and cannot dial. */
const nowhere: Transport.Transport["Service"] = {
  name: "none",
  protocols: [],
  listen: () => Effect.succeed({ addresses: [], accept: Effect.never }),
  dial: () =>
    Effect.fail(
      new TransportError({ transport: "none", address: "", reason: new ProtocolUnsupported({ supported: [] }) })
    )
}

/** Returns the result of `diagnose` on a node that has no configuration, which is the same failure for every peer. */
const notConfigured = (peer: Peer.Peer, detail: string): Effect.Effect<Diagnosis> =>
  orNoPeer(
    peer,
    Effect.sync(() => ({
      peer: Peer.format(peer),
      address: undefined,
      ok: false,
      steps: [{ step: "resolve", ok: false, detail, remedy: "add a configuration for this node, and restart it" }]
    }))
  )

const refuse = ({ peer, steps }: Diagnosis): Effect.Effect<never, ConnectError> =>
  Effect.fail(new ConnectError({ peer, reason: "failed", detail: steps.map((step) => step.detail).join() }))

/** Creates a cluster with this node only, so that a program also runs without a configuration. */
export const makeAlone = (reason: string): Effect.Effect<Service, never, Scope.Scope> => {
  const detail = `no cluster is configured, because ${reason}`
  // In mtls mode no cookie is read or created.
  return makeCluster({ cluster: "nonode", node: "nonode@nohost", security: "mtls", peerExchange: false }).pipe(
    Effect.provideService(Transport.Transport, nowhere),
    Effect.provideService(Discovery.Discovery, Discovery.empty),
    Effect.provideService(References.MinimumLogLevel, "Warn"),
    Effect.orDie,
    Effect.map((cluster) => ({
      ...cluster,
      connect: (peer) => Effect.flatMap(notConfigured(peer, detail), refuse),
      diagnose: (peer) => notConfigured(peer, detail)
    }))
  )
}

const inBuild = "this process belongs to next build"

/** Creates the node of a build, which must not answer the calls of real servers. `participate.ts` keeps it from running jobs. */
export const makeForBuild: Effect.Effect<Service, never, Scope.Scope> = Effect.andThen(
  Effect.logInfo(`joining no cluster and running no jobs, because ${inBuild}`),
  Effect.suspend(() => makeAlone(inBuild))
)
