/** The times of the failure detector that users set, in milliseconds (GC/1 section 5.3). */
export interface DetectorFigures {
  /** The interval between HEARTBEATs on an idle link. */
  readonly heartbeat: number
  /** The silence after which a member is suspected. */
  readonly suspectAfter: number
  /**
   * The silence after which a member is down, unless a witness has received something from it within `suspectAfter`.
   */
  readonly downAfter: number
  /** The silence after which a member is down if its machine answers no TCP probe (`knocking.ts`). Default: none. */
  readonly goneAfter?: number
}

/**
 * The presets of the failure detector. `lan` is the default; `erlang` is close to the BEAM's `net_ticktime` of 60 s.
 */
export const presets = {
  lan: { heartbeat: 1_000, suspectAfter: 3_000, downAfter: 6_000 },
  quick: { heartbeat: 1_000, suspectAfter: 3_000, downAfter: 6_000, goneAfter: 4_000 },
  lossy: { heartbeat: 1_000, suspectAfter: 3_000, downAfter: 8_000 },
  wan: { heartbeat: 3_000, suspectAfter: 10_000, downAfter: 20_000 },
  test: { heartbeat: 100, suspectAfter: 300, downAfter: 600 },
  erlang: { heartbeat: 15_000, suspectAfter: 30_000, downAfter: 60_000 }
} as const satisfies Record<string, DetectorFigures>

/** The name of a preset. */
export type Preset = keyof typeof presets

/** All times of the failure detector, in milliseconds, by name. */
export type DetectorTimes = ReturnType<typeof detectorTimes>

/**
 * Every time of the failure detector, in milliseconds, in the order in which a silent member meets them. The member is
 * suspected from `suspectAfter` to `downAfter`. Users set three of the times, and the others are derived or fixed.
 */
export const detectorTimes = ({ downAfter, goneAfter = Infinity, heartbeat, suspectAfter }: DetectorFigures) => {
  const tick = Math.min(250, heartbeat / 4)
  const witnessInterval = Math.min(1_000, heartbeat)
  return {
    /** The interval between HEARTBEATs on an idle link. */
    heartbeat,
    /** A HEARTBEAT may be sent this much early. */
    heartbeatLead: tick / 2,
    /**
     * When one link needs a HEARTBEAT, all that have been idle for this long get theirs: from then on they share a
     * tick.
     */
    sharedHeartbeatAfter: heartbeat / 2,

    // In a ring, only the members that this node watches send it heartbeats. It probes any member that has been
    // silent for too long (GC/1 section 5.9).
    /** The silence after which members are probed that this node watches or sends data to. */
    probeWatchedAfter: 1.25 * heartbeat,
    /**
     * One watcher reports an overdue member first, and the others wait this long, so that one report is usually enough.
     */
    laterReportDelay: 0.6 * tick,
    /** The silence after which all other members are probed, unless this node is overloaded. */
    probeOthersAfter: 10 * heartbeat,
    /**
     * The most that overload can extend `probeOthersAfter` to. Proxies close connections that are idle for 50 s or 60
     * s.
     */
    probeOthersWithin: Math.max(30_000, suspectAfter),

    // The `quick` detector knocks at a silent member, from its probe on (GC/1 section 5.10).
    /** The age of an accepted link at which the address of its peer is tested. The ring has settled by then. */
    addressTestDelay: heartbeat,
    /** The interval between such tests, until one is answered. */
    addressTestInterval: 10 * heartbeat,
    /** The interval between knocks at a silent member. */
    knockInterval: 250,
    /** Knocks count as unanswered this long after the first one. */
    unansweredAfter: 700,
    /** `Down` after this silence, if knocks are unanswered here and at the reporters. */
    goneAfter,

    /** A lost link is not announced for this long, because the redial may replace it. */
    lossGrace: Math.min(500, suspectAfter),
    /** `Suspected` after this silence. */
    suspectAfter,
    /** The interval between queries to witnesses about a suspect. */
    witnessInterval,
    /** The silence at which witnesses are queried in any case, so that they answer before `downAfter`. */
    lastWitnessQuery: downAfter - witnessInterval / 2,
    /** The least time between two queries, when answers to a redial cause more of them. */
    minWitnessInterval: 100,
    /** A member counts as alive for this long after a witness has received something from it. */
    vouchLasts: suspectAfter,
    /** A peer that reports this silence of this node, twice in a row, does not receive what this node sends. */
    oneWayAfter: downAfter,
    /** `Down` after this silence, or `Unreachable` if a witness vouches for the member. */
    downAfter,
    /** `Down` follows `Unreachable` after this time, unless a witness vouches again. */
    unreachableFor: downAfter,
    /**
     * A late answer counts as a sign of a full line for this long. It is also the longest silence that one can excuse.
     */
    fullLineFor: 10 * downAfter,
    /** If two members answer late within this time, this node's own line counts as full for the same time. */
    ownLineFullFor: 3 * downAfter,
    /** The record of a member that is down or has left is deleted after 24 hours. */
    forgetAfter: 86_400_000,

    /** A link is closed if the first frame of the peer takes longer than this, from READY on. */
    firstFrameTimeout: 5_000,
    /** A link that is pinged is closed if it brings no byte for this long. */
    pingTimeout: 1_000,

    /** The interval between two runs of the detector while a member is suspect, or a node with few links dials. */
    tick,
    /** The interval between two runs of the detector while nothing happens. */
    idleTick: Math.min(1_000, heartbeat),
    /** Runs that are due within this time are merged. */
    minTick: tick / 5,
    /** A timer that fires later than this shows that this node itself has paused. */
    pauseAfter: tick / 2,
    /** After a pause longer than this, no member goes down until the same time has passed again. */
    pauseGrace: suspectAfter
  }
}

/** The reason why times are invalid, as a sentence; `undefined` if they are valid. */
export const figuresProblem = ({ downAfter, heartbeat, suspectAfter }: DetectorFigures): string | undefined => {
  if (![heartbeat, suspectAfter, downAfter].every((time) => Number.isFinite(time) && time >= 20)) {
    return "heartbeat, suspectAfter and downAfter must be finite and at least 20 milliseconds"
  }
  if (suspectAfter < 2 * heartbeat)
    return "suspectAfter must be at least twice heartbeat, so that a single late heartbeat does not make a member suspect"
  if (downAfter < suspectAfter + heartbeat)
    return "downAfter must be at least suspectAfter + heartbeat, so that a suspected member has time to reply"
  return undefined
}

/** The delays between dials of a peer that does not answer, in milliseconds. */
export interface Backoff {
  /** The upper bound of the first delay. */
  readonly initial: number
  /** The factor by which the upper bound grows after each failure. */
  readonly factor: number
  /** The highest upper bound. */
  readonly max: number
}

/** The default backoff. Each delay is random, between 0 and the upper bound (full jitter). */
export const defaultBackoff: Backoff = { initial: 250, factor: 2, max: 30_000 }
