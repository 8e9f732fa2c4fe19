/** The subjects of the sections about topics. */
import type { Built } from "../builds.ts"
import type { ClientName } from "../roles/topics/program.ts"
import { type Broker, nats, redis } from "./brokers.ts"

export interface Subject extends Built {
  readonly about: string
  readonly client: ClientName
  /** "members" are nodes that both publish and subscribe. */
  readonly measures: ReadonlyArray<"messages" | "calls" | "members">
  readonly broker?: Broker
  /** Whether the benchmark has to install its client. Tests run without it. */
  readonly rival?: true
}

/** The subjects, in the order of the report. */
export const subjects: ReadonlyArray<Subject> = [
  {
    name: "gc-topics",
    about: "topics of @gc/node",
    client: "gc-topics",
    measures: ["messages", "members"]
  },
  {
    name: "gc-topics-schema",
    about: "the same with a schema of Effect",
    client: "gc-schema",
    measures: ["messages", "members"]
  },
  {
    name: "gc-topics-effect",
    about: "@gc/core/Topics, with that schema and layerHandler",
    client: "gc-effect",
    measures: ["messages", "members"]
  },
  { name: "gc-channel", about: "broadcasts on a channel of @gc/node", client: "gc-channel", measures: ["messages"] },
  {
    name: "gc-channel-effect",
    about: "@gc/core/Channel, with the schema and layerHandler",
    client: "gc-channel-effect",
    measures: ["messages"]
  },
  { name: "gc-call", about: "calls of @gc/node", client: "gc-channel", measures: ["calls"] },
  {
    name: "redis",
    about: "Redis pub/sub, unencrypted",
    client: "redis",
    measures: ["messages", "members"],
    broker: redis
  },
  {
    name: "redis-schema",
    about: "the same with the schema",
    client: "redis-schema",
    measures: ["messages"],
    broker: redis
  },
  {
    name: "nats",
    about: "NATS publish/subscribe and request/reply, unencrypted",
    client: "nats",
    measures: ["messages", "calls", "members"],
    broker: nats,
    rival: true
  },
  {
    name: "nats-schema",
    about: "its publish/subscribe with the schema",
    client: "nats-schema",
    measures: ["messages"],
    broker: nats,
    rival: true
  },
  {
    name: "bare-tls",
    about: "length-prefixed JSON over node:tls",
    client: "bare-tls",
    measures: ["messages", "calls", "members"]
  }
]
