import type { Discovery } from "@gc/core/Discovery"
import { describe } from "@effect/vitest"
import { warnOfOptions } from "@gc/core/unstable/UnknownNames"
import * as Duration from "effect/Duration"
import * as Effect from "effect/Effect"
import type * as Layer from "effect/Layer"
import type * as Scope from "effect/Scope"
import { type DiscoveryCapabilities, type DiscoveryWorld, format } from "./DiscoveryCapabilities.ts"
import { declareSection } from "./internal/declareSection.ts"
import { discoverySections } from "./internal/discovery/sections.ts"
import { makeSubject } from "./internal/discovery/subject.ts"

/**
 * Declares vitest tests that check your discovery against the whole contract of `@gc/core/Discovery`.
 *
 * **Details**
 *
 * Each test creates its own fixture, builds the fixture's layer, and runs it on the real clock with an interval of 50
 * milliseconds. If tests can't change what your source finds, pass its layer instead of a fixture.
 *
 * Your capabilities decide which sections of the suite run. The others appear as skipped tests, along with the reason.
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
  Effect.runSync(
    warnOfOptions("discoverySuite", capabilities, [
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
  )
  const makeWorld = Effect.isEffect(world) ? world : Effect.succeed<DiscoveryWorld>({ layer: world })
  describe(`${name}: ${format(capabilities)}`, () => {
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
