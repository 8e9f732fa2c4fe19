/**
 * The limits of the protocol that users cannot set (GC/1 sections 4, 5 and 7), times in milliseconds. The times of the
 * failure detector are in `detectorTimes`.
 */
export const limits = {
  /** Dials in progress. */
  dials: 32,
  /**
   * A listed peer or a member is only dialed while fewer dials than this are in progress. The rest is for redials and
   * `connect`.
   */
  listedDials: 24,
  /**
   * The same for a candidate, which only neighbours report. Addresses that never answer must not hold up listed peers.
   */
  candidateDials: 16,
  /**
   * The maximum number of dials younger than `freshFor`, except for `connect`. With more, nodes that start together
   * would begin more handshakes than they can finish in time.
   */
  freshDials: 4,
  /** A dial stops counting as fresh after this time, or twice the time of recent dials if that is longer. */
  freshFor: 1_000,
  /**
   * The delay before the next address of a peer is dialed beside one that does not answer. Slow handshakes extend it.
   */
  nextAddressDelay: 250,
  /** The timeout for a dial and its handshake. */
  dialTimeout: 5_000,
  /** A redial starts without the answer to its knock after this time. */
  redialKnockTimeout: 50,
  /** A cross-check fails if its second knock has no answer in this time. Both knocks fit into `lossGrace`. */
  crossCheckTimeout: 400,
  /** The duration of recent dials is forgotten when none has led to a link for this long. */
  paceFor: 10_000,
  /** Where the peer dials first, this node delays its first dial by 25 ± 15 ms, once for each of this many peers. */
  peersPerStep: 2,
  /** The maximum number of these delays. */
  maxSteps: 10,
  /**
   * While it is a peer's turn to dial, this node keeps waiting as long as other nodes dial it at most this far apart.
   * Slow handshakes extend the gap.
   */
  maxDialGap: 150,
  /** A link that lasted this long resets the backoff of its peer. */
  healthyAfter: 10_000,
  /**
   * In a large cluster, the backoff for an unlisted member whose process has gone starts as if this many dials had
   * failed.
   */
  goneFailures: 6,
  /** Good news about a peer resets its backoff at most once in this interval. */
  backoffResetInterval: 5_000,
  /** A member whose links are lost again and again is redialed without backoff at most once in this interval. */
  redialInterval: 1_000,
  /** The longest backoff after an authentic `malformed`: nodes meet soon after a wrong clock was set. */
  clockRetryDelay: 5_000,
  /** An address at which this node reached itself is not dialed for this long. */
  selfDialDelay: 600_000,
  /** Every other dial of the search goes to one of this many addresses, those that were lost last. */
  latestLeads: 4,
  /** The checks for a load balancer end after this many in a row have found nothing new. */
  addressChecks: 8,
  /** An address that is known to be a load balancer is then still checked once in this interval. */
  sharedCheckInterval: 600_000,
  /**
   * An address counts as a load balancer once the answering node has changed this often. A single change may be a
   * replaced machine.
   */
  changesOfShared: 2,
  /** Calls of `connect` that wait for one peer. */
  requests: 1_024,
  /** Peers to dial. Each dial costs more CPU time the more of them are dead: about 4 ms with 400, and 21 ms with 4,000. */
  targets: 8_192,
  /** Addresses whose node is known. */
  bindings: 8_192,
  /** Addresses that are not dialed for a while. */
  avoided: 8_192,
  /** The addresses of one peer that are kept from each origin: discovery, neighbours and `connect`. */
  addresses: 16,

  /** Entries that count from one discovery source. */
  entriesPerSource: 8_192,
  /** Addresses that count for one listed host name. */
  addressesOfName: 64,
  /**
   * After a different node has answered at a listed address, the lists are read again, at most once in this interval.
   */
  listsInterval: 1_000,
  /** Successful lookups in a row without a peer, before it is dropped. */
  absentLookups: 3,
  /** Lookups in a row that must agree, before half of a source's peers or more are dropped. */
  shrinkLookups: 10,
  /**
   * A listed peer that cannot be reached, or a source that lacks half of its peers, causes a warning after this time.
   * If another node answers at the address of a registry's entry, the warning waits until that entry could have expired.
   */
  warningDelay: 20_000,
  /**
   * The delay of that warning for a peer that has left: its successor may take a while to start. A new node doesn't know
   * who has left, so it can warn about a node that has shut down cleanly if a DNS cache keeps listing that node, as older
   * CoreDNS setups do for half a minute.
   */
  leftWarningDelay: 120_000,

  /** PEERS goes to each link at most once in this interval. */
  peersInterval: 5_000,
  /** While links come up, PEERS waits until none has come up for this long. */
  peersDelay: 1_000,
  /** The longest time for which PEERS, a changed digest or the next request for a list is put off. */
  maxPeersDelay: 15_000,
  /** The number of members from which a list is long, so that its digest is sent instead. */
  longList: 16,
  /** The time for which a neighbour's digest may be unknown before its list is requested. */
  digestPatience: 6_000,
  /** The number of long lists that a node recognises by their digests. */
  knownLists: 8,
  /**
   * The size of one piece of a list. With the headers of WebSocket, TLS, TCP and IPv6, it fits into an MTU of 1,280.
   */
  peersPieceBytes: 1_100,
  /** Nodes that neighbours report. */
  candidates: 4_096,
  /** A candidate is deleted this long after its last neighbour has stopped reporting it. */
  candidateLifetime: 60_000,

  /** The records of members that are down or have left. The same limit applies to unanswered queries to witnesses. */
  members: 4_096,
  /** Witnesses that are queried about a member at a time. */
  witnesses: 5,
  /** Members that watch each one in the ring. */
  watchers: 4,
  /**
   * The number of links from which a node uses the ring. With fewer, it watches every member: the heartbeats cost
   * little, and a single dead link is found as quickly as a dead node.
   */
  ringFrom: 16,
  /**
   * Silent members that the `quick` detector knocks at, each with four sockets at most. Further ones wait for
   * `downAfter`.
   */
  knockProbes: 64,
  /** The timeout for one of these knocks. */
  knockTimeout: 1_000,
  /** The unanswered knocks after which a node reports a member with UNANSWERED. */
  unansweredKnocks: 3,
  /** The number of such reports that it takes to declare a member down early. In a cluster of three, two are enough. */
  reporters: 3,

  /**
   * The number of times that a node whose clock went back may raise its generation. Peers may know different earlier
   * incarnations.
   */
  generationRaises: 8,
  /**
   * After a name conflict, a node doesn't raise its generation for this long. A conflict with a running node is
   * reported again every second, while one with the node's own previous incarnation ends by itself.
   */
  conflictDelay: 10_000,
  /** Pairs of incarnations with one name that are remembered, so that each conflict is published once. */
  conflicts: 1_024,

  /** Observers of this node, including those whose connection is about to begin or to end. */
  observers: 16,
  /** The interval between HEARTBEATs to an observer on an idle link, and between those that an observer sends. */
  observerHeartbeat: 1_000,
  /** The shortest interval between two INQUIREs on one link. */
  observerInquiry: 1_000,
  /** Either side closes the link after this silence, whatever the preset of the detector. */
  observerSilence: 10_000,
  /** An observer warns its caller after the node has been silent for this long, if the caller has asked for that. */
  observerDoubt: 3_000,

  /** The time for which a replaced link is still read, unless it ends before. */
  retire: 1_000,
  /** The time for which the unsent messages of a retired link wait for a new one. Handshakes can be slow when many run at once. */
  succession: 5_000,
  /** The initiator replaces a link after this many bytes in one direction, the responder after twice as many. */
  renewAfterBytes: 2 ** 37,
  /** A link is given up after this many. RFC 8446, section 5.5, allows 2^38.5 bytes for one key of AES-GCM. */
  maxLinkBytes: 1.25 * 2 ** 38,
  /** Round trips are measured for this long after the app has read the links. */
  measureFor: 10_000,
  /** The interval between two such measurements on one link. */
  measureInterval: 1_000,
  /** A log line about the same subject is written at most once in this interval. */
  logInterval: 60_000,
  /** Names in one log line. */
  namesInLog: 10,
  /** The maximum number of different log lines within `logInterval`. */
  logKeys: 1_024
} as const
