import type { Discovery } from "@gc/core/Discovery"
import { describe } from "@effect/vitest"
import * as OptionChecks from "@gc/core/unstable/OptionChecks"
import * as Duration from "effect/Duration"
import * as Peer from "@gc/core/Peer"
import * as Effect from "effect/Effect"
import type * as Layer from "effect/Layer"
import type * as Scope from "effect/Scope"
import type { DiscoveryCapabilities, DiscoveryWorld } from "./DiscoveryCapabilities.ts"
import { declareSection } from "./internal/declareSection.ts"
import { discoverySections } from "./internal/discovery/sections.ts"
import { makeSubject } from "./internal/discovery/subject.ts"

/** Summarises the capabilities in one line, for the title of the suite. */
const summaryOf = (capabilities: DiscoveryCapabilities): string =>
  [
    `finds ${capabilities.peers.map(Peer.format).join(", ")}`,
    capabilities.ends ? "final set" : capabilities.changes ? "follows changes" : "fixed set",
    capabilities.fails ? "can fail" : "cannot fail",
    ...(capabilities.hangs === true ? ["has a timeout"] : []),
    capabilities.announces ? "announces" : "does not announce",
    ...(capabilities.meets === true ? ["lets nodes find each other"] : []),
    ...(capabilities.lease === undefined ? [] : ["lets entries expire"]),
    capabilities.polls ? "polls" : "receives changes"
  ].join(" · ")

/**
 * Declares vitest tests that check your discovery against the whole contract of `@gc/core/Discovery`.
 *
 * **Details**
 *
 * Each test creates its own fixture, builds the fixture's layer, and runs it on the real clock with an interval of 50
 * milliseconds. If tests can't change what your source finds, pass its layer instead of a fixture.
 *
 * Your capabilities decide which sections of the suite run. The others appear as skipped tests, along with the reason.
 * The name of the suite includes a summary of the capabilities, which you can copy into your README.
 *
 * - The suite always checks that the first lookup returns `peers`, with or without the node's own address, even when several nodes
 *   run the discovery at once. It also checks that interrupting the discovery leaves nothing open, and that a running one lets
 *   the process exit after a signal, for which there is `Network.track`.
 * - Its nodes `a`, `b` and `c` belong to the clusters `suite-a`, `suite-b` and `suite-c`, and `announced` has to count the nodes of
 *   all three. The nodes in the checks for `meets` all belong to `suite-a`, and have the addresses `127.0.0.1:4997` to
 *   `127.0.0.1:4999`.
 * - The leak checks count all the sockets, timers and child processes of the process. Your discovery may keep a resource open for
 *   all nodes to share, such as one connection to your registry. To allow for this, the suite runs your discovery once before it
 *   starts counting, and whatever that run leaves open doesn't count as a leak.
 * - The suite waits for a lookup for as long as `patience` allows. If it waits in vain, its error shows what the last lookup found.
 *   If you combine several discoveries with `Discovery.merge`, give each one a timeout that is shorter than `patience`.
 *
 * **Example** (A fixed list)
 *
 * ```ts
 * import { Address, Peer } from "@gc/core"
 * import { discoverySuite } from "@gc/testkit/suites"
 * import { layer } from "gc-discovery-list"
 *
 * const peers = [Peer.fromAddress(Address.parseUnsafe("tcp://127.0.0.1:4370"))] as const
 *
 * discoverySuite("gc-discovery-list", layer(peers), {
 *   peers,
 *   ends: true,
 *   changes: false,
 *   fails: false,
 *   announces: false,
 *   polls: false
 * })
 * ```
 *
 * @category testing
 * @since 0.1.0
 */
export const discoverySuite = (
  name: string,
  world: Layer.Layer<Discovery, unknown> | Effect.Effect<DiscoveryWorld, unknown, Scope.Scope>,
  capabilities: DiscoveryCapabilities
): void => {
  if (!capabilities.changes && (capabilities.fails || capabilities.hangs === true)) {
    throw new Error(
      `${name}: the suite can only test "fails" or "hangs" if it can repair the fixture with "set"; add ` +
        '"changes" to the capabilities'
    )
  }
  OptionChecks.expectKnown(capabilities, [
    "peers",
    "ends",
    "changes",
    "fails",
    "hangs",
    "announces",
    "meets",
    "polls",
    "lease",
    "patience"
  ])
  const makeWorld = Effect.isEffect(world) ? world : Effect.succeed<DiscoveryWorld>({ layer: world })
  describe(`${name}: ${summaryOf(capabilities)}`, () => {
    for (const section of discoverySections) {
      declareSection(
        section,
        capabilities,
        (run) =>
          makeWorld.pipe(
            Effect.flatMap((made) => makeSubject(made, capabilities)),
            Effect.flatMap(run)
          ),
        2 * Duration.toMillis(capabilities.lease ?? 0)
      )
    }
  })
}
