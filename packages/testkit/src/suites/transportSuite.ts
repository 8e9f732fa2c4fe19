import { type SecurityMode, Transport } from "@gc/core/Transport"
import { describe } from "@effect/vitest"
import * as OptionChecks from "@gc/core/unstable/OptionChecks"
import * as Effect from "effect/Effect"
import type * as Layer from "effect/Layer"
import { declareSection } from "./internal/declareSection.ts"
import { transportSections } from "./internal/transport/sections.ts"
import { makeSubject, type TransportSection } from "./internal/transport/subject.ts"
import type { TransportCapabilities } from "./TransportCapabilities.ts"

/** Summarises the capabilities in one line, for the title of the suite. */
const summaryOf = (capabilities: TransportCapabilities): string =>
  [
    `protocols ${capabilities.protocols.join(", ")}`,
    `security ${capabilities.modes.join(", ")}`,
    capabilities.refusal ? "recognizes closed ports" : "does not recognize closed ports",
    capabilities.remoteHost === false ? "does not know the peer's host" : "knows the peer's host",
    `buffers at most ${Math.ceil((capabilities.buffered ?? 16_777_216) / 1024)} KiB for a peer that does not read`
  ].join(" · ")

/**
 * Declares vitest tests that check your transport against the whole contract of `@gc/core/Transport`.
 *
 * **Details**
 *
 * Each test builds your layer, uses that one transport both to listen and to connect, and runs on the real clock. The
 * suite runs once for each security mode.
 *
 * Your capabilities decide which sections of the suite run. A section that doesn't apply in any mode appears as a
 * skipped test, along with the reason.
 *
 * **Example** (The whole test file of a transport)
 *
 * ```ts
 * import { transportSuite } from "@gc/testkit/suites"
 * import { layer } from "gc-transport-pigeon"
 *
 * transportSuite("gc-transport-pigeon", layer({ host: "127.0.0.1", port: 0 }), {
 *   protocols: ["pigeon"],
 *   modes: ["plain"],
 *   refusal: true,
 *   remoteHost: "127.0.0.1"
 * })
 * ```
 *
 * @category testing
 * @since 0.1.0
 */
export const transportSuite = <E>(
  name: string,
  layer: Layer.Layer<Transport, E>,
  capabilities: TransportCapabilities
): void =>
  void describe(`${name}: ${summaryOf(capabilities)}`, () => {
    OptionChecks.expectKnown(capabilities, [
      "protocols",
      "modes",
      "refusal",
      "remoteHost",
      "buffered",
      "patience",
      "silent",
      "stranger",
      "raw"
    ])
    const applies = (section: TransportSection, mode: SecurityMode) =>
      section.skip?.({ capabilities, mode }) === undefined
    for (const mode of capabilities.modes) {
      describe(`${mode} mode`, () => {
        for (const section of transportSections) {
          if (!applies(section, mode) && capabilities.modes.some((other) => applies(section, other))) continue
          declareSection(section, { capabilities, mode }, (run) =>
            Effect.flatMap(Transport, (transport) => run(makeSubject(transport, capabilities, mode))).pipe(
              Effect.provide(layer)
            )
          )
        }
      })
    }
  })
