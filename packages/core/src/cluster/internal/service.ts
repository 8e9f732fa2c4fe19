/** The service of a running node and its key, which `Cluster` exports. */
import * as Context from "effect/Context"
import type * as Duration from "effect/Duration"
import type * as Effect from "effect/Effect"
import type * as Scope from "effect/Scope"
import type * as Stream from "effect/Stream"
import type { ByteSender } from "./types/channel.ts"
import type { ChannelError } from "../ChannelError.ts"
import type { ConnectError, AwaitTimeout, OptionInvalid } from "../../errors/ClusterError.ts"
import type { ClusterEvent } from "../../nodes/ClusterEvent.ts"
import type { Diagnosis } from "../../errors/internal/diagnosis.ts"
import type { LinkStatus } from "./types/linkStatus.ts"
import type { LocalNode } from "../../nodes/LocalNode.ts"
import type { Member } from "../../nodes/Member.ts"
import type { MessageGap } from "./types/messageGap.ts"
import type { NodeName } from "../../nodes/NodeName.ts"
import type { Peer } from "../../nodes/Peer.ts"
import type { PeerStatus } from "./types/peerStatus.ts"
import type { NodeInternals } from "./extension/privateParts.ts"

/**
 * Lets you list and watch the members of the cluster that your node has joined, inspect its links, and leave it. Get it
 * with `yield* Cluster.Cluster`.
 *
 * @category models
 * @since 0.1.0
 */
export interface Service {
  /**
   * Your own node. Its `generation` and `addresses` can change, so read them when you need them instead of keeping a
   * copy. See `LocalNode`.
   */
  readonly self: LocalNode
  /** The current members, starting with your own node. The others are sorted by name. */
  readonly members: Effect.Effect<ReadonlyArray<Member>>
  /**
   * A stream that starts with an `Up` for each current member, and then emits every change to the members exactly
   * once. If a subscriber falls more than 1,024 events behind, it skips ahead and receives only the events that bring
   * it up to date, so do slow work in another fiber.
   *
   * Your own node is included: it is `Up` from the start, and `Updated` when you call `updateMetadata`. The stream ends
   * when your node leaves.
   */
  readonly events: Stream.Stream<ClusterEvent>
  /**
   * The peers that your node should be connected to, sorted by name, with the state of each connection. A peer is
   * listed if discovery found it, another member reported it, or your app called `connect`. The list holds up to 8,192
   * peers.
   */
  readonly peers: Effect.Effect<ReadonlyArray<PeerStatus>>
  /**
   * A stream that emits the current `peers`, and emits them again whenever the state, addresses, sources or failure of
   * a peer change. It emits at most once a second.
   */
  readonly peerChanges: Stream.Stream<ReadonlyArray<PeerStatus>>
  /**
   * The links to the other members, each with its round-trip time and the number of bytes that are waiting to be sent.
   * They are sorted by name.
   */
  readonly links: Effect.Effect<ReadonlyArray<LinkStatus>>
  /** Connects to a peer immediately, whether or not discovery lists it, and returns the resulting member. */
  readonly connect: (peer: Peer) => Effect.Effect<Member, ConnectError>
  /**
   * Finds out why a peer can't be reached. It tries each step of connecting, and reports which step fails and how to
   * fix it. Existing links aren't affected.
   */
  readonly diagnose: (peer: Peer) => Effect.Effect<Diagnosis>
  /**
   * Disconnects from a member. The two nodes stay apart until one of them calls `connect`, or until discovery drops the
   * other node and then lists it again.
   */
  readonly disconnect: (node: NodeName) => Effect.Effect<void>
  /**
   * Waits until the cluster has at least the given number of members, counting your own node. Pass a list of names
   * instead to wait for those particular nodes. The default timeout is 30 seconds.
   */
  readonly awaitMembers: (
    members: number | ReadonlyArray<string>,
    options?: { readonly timeout?: Duration.Input | undefined }
  ) => Effect.Effect<void, AwaitTimeout>
  /**
   * Waits until every discovery source has answered once, and every peer found by then has either joined or failed to
   * connect. Use it before your first `broadcast`, so that the message reaches all of those members. It never fails:
   * after the timeout, which is 3 seconds by default, it simply stops waiting.
   */
  readonly awaitDiscovery: (options?: { readonly timeout?: Duration.Input | undefined }) => Effect.Effect<void>
  /**
   * Replaces your node's metadata, apart from the entries that were set with `annotate`. If anything has changed, every
   * member receives an `Updated` event, including your own node.
   */
  readonly updateMetadata: (metadata: Readonly<Record<string, string>>) => Effect.Effect<void, OptionInvalid>
  /**
   * Sets a single entry in your node's metadata, until the scope closes. The entry takes precedence over
   * `updateMetadata`. If you annotate the same key more than once, the most recent value wins.
   */
  readonly annotate: (key: string, value: string) => Effect.Effect<void, OptionInvalid, Scope.Scope>
  /**
   * Leaves the cluster now, instead of when its layer or scope closes. The node finishes the calls that it serves or has made,
   * lets its readers finish their messages, sends those that its channels have accepted, tells the other members that it is leaving,
   * and closes its links. The discoveries and transports only close with their layers.
   *
   * Calls and messages share one `drainTimeout`, and each job gets its `stopTimeout`. If a member doesn't respond, saying
   * goodbye can then take another 2 seconds.
   *
   * While the node waits for a reader that is behind, further sends to that reader wait too, and fail once it has left. If it can't
   * send or finish a message in time, it logs a warning, and the other node gets a gap.
   */
  readonly leave: Effect.Effect<void>
  /**
   * Opens a byte channel for sending only. Use it when the messages are read by other nodes, or by another part of your
   * app. You can open any number of senders. The first waits up to 3 seconds for the nodes from the first lookups.
   */
  readonly openSender: (name: string) => Effect.Effect<ByteSender, ChannelError>
  /**
   * A stream that emits a member's name whenever messages in transit may have been lost, because a link to that member
   * has closed or stalled. It emits even if a new link takes over so quickly that there is no membership event.
   *
   * If you fall behind, repeated entries for the same member are merged into one. The stream ends when your node
   * leaves. See also `messageGaps`.
   */
  readonly linkBreaks: Stream.Stream<NodeName>
  /**
   * A stream that tells you when messages to or from a member may have been lost although both nodes are still running,
   * because their link broke or one of them was paused. It also reports messages that your node has dropped for lack of a
   * reader, and those that a member has left without finishing.
   *
   * A gap follows the older messages that a channel's reader has waiting. If your readers reach that point at different times, or one
   * takes no message for 5 seconds, you get the gap more than once.
   *
   * A gap is reported once the member can be reached again. The node that has missed messages is notified, even if
   * neither saw the other as `Down`. Their sender is usually notified too, but don't rely on that. If you fall behind,
   * gaps for the same member are merged into one. The stream ends when your node leaves.
   */
  readonly messageGaps: Stream.Stream<MessageGap>
  /**
   * Returns what gc's own packages need of the node. It is a function so that logging a cluster doesn't print all of that.
   *
   * @hidden
   */
  readonly unstableInternals: () => NodeInternals
}

/**
 * Gives your app the cluster that its node has joined, so that it can list and watch the members. Topics, calls and all
 * other features require this service. Provide it with {@link layer}, and get it with `yield* Cluster.Cluster`.
 *
 * @category services
 * @since 0.1.0
 */
export class Cluster extends Context.Service<Cluster, Service>()("@gc/core/Cluster") {}
