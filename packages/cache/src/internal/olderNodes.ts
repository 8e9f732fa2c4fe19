/**
 * Exchanges invalidations with the nodes of release 0.5, which publish them on topics and acknowledge nothing. Delete this file
 * once that release is no longer the previous one.
 */
import type { ChannelError } from "@gc/core/ChannelError"
import type { OptionInvalid, Service } from "@gc/core/Cluster"
import { engineOf, type Payload, type TopicEngine } from "@gc/core/unstable/Features"
import { ownKeys, ownValue } from "@gc/core/unstable/Node"
import * as Effect from "effect/Effect"
import * as Option from "effect/Option"
import * as Schema from "effect/Schema"
import { all, allInDoubt, type Invalidation } from "./keys.ts"

/** The set of topics that all caches share, in which each has the topic of its name. */
const topicsName = "gc.cache"

/** A `key` of `null` stands for all keys. */
const Message = Schema.Struct({ key: Schema.NullOr(Schema.String), isInDoubt: Schema.Boolean })

const decode = Schema.decodeUnknownOption(Schema.fromJsonString(Message))

const invalidationOf = (payload: Payload): Invalidation =>
  Option.match(decode(payload), {
    onNone: () => allInDoubt,
    onSome: ({ isInDoubt, key }) => (key === null ? { ...all, isInDoubt } : { key, isPrefix: false, isInDoubt })
  })

interface MemberEvent {
  readonly _tag: string
  readonly reason?: string
  readonly member: { readonly name: string; readonly metadata: Readonly<Record<string, string>> }
}

export class OlderNodes {
  forget: (name: string, invalidation: Invalidation) => void = () => {}
  readonly #topics: TopicEngine
  /** Their names. One that has timed out stays, because it expects a gap if it returns. */
  readonly #names = new Set<string>()

  constructor(topics: TopicEngine) {
    this.#topics = topics
  }

  static make(cluster: Service): Effect.Effect<OlderNodes, ChannelError | OptionInvalid> {
    return Effect.map(engineOf(cluster, topicsName), (topics) => new OlderNodes(topics))
  }

  /** Returns whether the event is about an older node with a cache. */
  onEvent({ _tag, member, reason }: MemberEvent, isCurrent: boolean): boolean {
    const isOlder = !isCurrent && ownValue(member.metadata, ownKeys.topics, topicsName) !== undefined
    const hasEnded = _tag === "Left" || _tag === "Removed" || reason === "closed"
    if (isOlder && !hasEnded) this.#names.add(member.name)
    else this.#names.delete(member.name)
    return isOlder
  }

  /** Applies their invalidations of a cache as they arrive. Returns a function that ends this. */
  follow(name: string): () => void {
    const nothing = {}
    const apply = (from: string, invalidation: () => Invalidation): object => {
      if (this.#names.has(from)) this.forget(name, invalidation())
      return nothing
    }
    const subscription = this.#topics.subscribe<object>(name, {
      message: (from, payload) => apply(from, () => invalidationOf(payload)),
      gap: (from) => apply(from, () => allInDoubt),
      // Until then, messages are missed without a gap.
      onReady: () => void (this.#names.size > 0 && this.forget(name, all)),
      onEvent: () => {
        while (subscription.take() !== undefined);
      }
    })
    return () => subscription.close()
  }

  publish(name: string, invalidations: ReadonlyArray<Invalidation>): void {
    if (this.#names.size === 0) return
    for (const { isInDoubt, isPrefix, key } of invalidations) {
      const publish = (key: string | null): boolean =>
        typeof this.#topics.publish(name, JSON.stringify({ key, isInDoubt, sender: "" })) === "boolean"
      // They know no prefixes, and a key may be too large for a message.
      if (isPrefix || !publish(key)) publish(null)
    }
  }
}
