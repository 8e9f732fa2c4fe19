import * as Effect from "effect/Effect"
import { remember } from "../../../protocol/wire/remember.ts"
import { limits } from "../../../protocol/node/base/limits.ts"
import type { LinkRecord } from "../../../protocol/node/base/state.ts"
import { parseAddress } from "../../../protocol/wire/addresses.ts"
import * as Reason from "../../../errors/internal/reasons.ts"
import { losesLargePackets } from "../diagnosis/largePackets.ts"
import type { Engine } from "./engine.ts"

/**
 * The network path to a peer is tested for packet loss after this many links in a row that each lasted about a minute
 * or less.
 */
const linksInRow = 3

/** How long to wait before testing the path to a peer again after a good result, in milliseconds. */
const testInterval = 15_000

/** How long to wait before testing it again after a warning, in milliseconds. */
const warningInterval = 600_000

interface Path {
  readonly instance: string
  linkedAt: number
  links: number
  nextTestAt: number
}

/**
 * Detects a network path that drops large packets, where every handshake succeeds and every link then falls silent. It
 * tests the path to a peer whose link keeps being replaced, one peer at a time.
 */
export class PathWatch {
  readonly #engine: Engine
  readonly #paths = new Map<string, Path>()
  #isTesting = false

  constructor(engine: Engine) {
    this.#engine = engine
  }

  /** Handles a link that this node has accepted. */
  onLink({ foundAt, name, peer: { addresses, instance } }: LinkRecord): void {
    const { dialContext, log, parts, state } = this.#engine
    const now = this.#engine.now()
    const before = this.#paths.get(name)
    const lasted = now - (before?.linkedAt ?? -Infinity)
    // Ignore a link that quickly follows another. That comes from simultaneous dials or a close, since silence takes
    // longer to notice.
    if (lasted < limits.redialInterval) return
    const isInRow = before?.instance === instance && lasted < limits.logInterval + state.times.downAfter
    const path = isInRow ? before : { instance, linkedAt: now, links: 0, nextTestAt: now }
    remember(this.#paths, name, path, limits.members)
    path.linkedAt = now
    if (++path.links < linksInRow || now < path.nextTestAt || this.#isTesting) return
    const text = foundAt[0] ?? addresses[0] ?? ""
    const address = parseAddress(text)
    if (!address.ok) return
    this.#isTesting = true
    parts.fork(
      Effect.map(losesLargePackets(dialContext, address.value), (isLosing) => {
        this.#isTesting = false
        path.nextTestAt = now + (isLosing ? warningInterval : testInterval)
        if (isLosing) log.write("Warn", Reason.sentence("large_packets_lost"), { peer: name, address: text })
      })
    )
  }
}
