/** The sections of the benchmark, in the order of the report. */
import { cache } from "./cache/cache.ts"
import { calls } from "./calls/calls.ts"
import { corrections } from "./calls/overheads/corrections.ts"
import { largeRows, ownRunners, tokens } from "./calls/overheads/overheads.ts"
import { typedCalls } from "./calls/typedCalls.ts"
import { deploys } from "./deploys.ts"
import { idleNodes } from "./idleNodes.ts"
import { large, largeOne } from "./large/large.ts"
import { links } from "./links/links.ts"
import { operations } from "./operations.ts"
import { presence } from "./presence.ts"
import { presenceGroups } from "./presenceGroups.ts"
import { registry } from "./registry/registry.ts"
import { starts } from "./registry/starts.ts"
import type { RunSection } from "./section.ts"
import { socketIo } from "./socketIo/socketIo.ts"
import { startup } from "./startup/startup.ts"
import { allPublish, fanOut, rareTopics } from "./topics/fanOut.ts"
import { loneMessage } from "./topics/loneMessage.ts"
import { questions } from "./topics/questions.ts"
import { topics } from "./topics/topics.ts"

export interface NamedSection {
  readonly name: string
  readonly about: string
  readonly run: RunSection
}

export const sections: ReadonlyArray<NamedSection> = [
  { name: "links", about: "messages one way, round trips, and a hundred requests at a time", run: links },
  { name: "calls", about: "calls one after another, and a hundred at a time", run: calls },
  { name: "typed-calls", about: "the CPU time of calls whose schema lists, strips or renames fields", run: typedCalls },
  {
    name: "operations",
    about: "the CPU time of every kind of operation, beside the other build; only with --against",
    run: operations
  },
  { name: "large-rows", about: "the CPU time of streamed rows of 10 KiB, beside plain HTTP", run: largeRows },
  { name: "tokens", about: "the CPU time of single tokens in one stream and in 50, beside plain HTTP", run: tokens },
  { name: "own-runners", about: "the CPU time of an entity call, beside Effect's own runners", run: ownRunners },
  { name: "corrections", about: "the same without each group of corrections to Effect Cluster", run: corrections },
  { name: "topics", about: "one publisher and two subscribers, over gc, Redis, NATS and bare TLS", run: topics },
  {
    name: "lone-message",
    about: "the delay of one message, in short turns with the other build; only with --against",
    run: loneMessage
  },
  {
    name: "fan-out",
    about: "one message for each request, to 2, 10 and 30 nodes, over gc, Redis and NATS",
    run: fanOut
  },
  {
    name: "all-publish",
    about: "the same among 3 and 10 processes that all publish, and over bare TLS",
    run: allPublish
  },
  {
    name: "rare-topics",
    about: "the same among 10 and 30 nodes, on 3,000 topics with two subscribers each",
    run: rareTopics
  },
  { name: "questions", about: "one of 3 and 10 processes asks on a topic, and waits for each answer", run: questions },
  { name: "deploys", about: "10,000 POSTs through nginx, while three servers are replaced in turn", run: deploys },
  { name: "idle", about: "the CPU time and memory of an idle node among ten", run: idleNodes },
  {
    name: "large",
    about: "100 nodes form from three seeds and open a presence; one joins, a tenth is killed",
    run: large
  },
  {
    name: "large-one",
    about: "one process joins 299 light peers, which then restart; a tenth is killed",
    run: largeOne
  },
  { name: "presence", about: "50 members with 2,000 entries each: memory, changes and a kill", run: presence },
  {
    name: "presence-groups",
    about: "the CPU time of connecting 2,000 and 20,000 HTTP streams that each follow a tenant of ten",
    run: presenceGroups
  },
  { name: "cache", about: "hits, misses and writes, beside BentoCache, Redis and callAll", run: cache },
  { name: "registry", about: "calls and holds among 100,000 keys, beside cluster.call and NATS", run: registry },
  { name: "starts", about: "keys that start on demand, beside held keys and entities", run: starts },
  { name: "socket.io", about: "broadcasts between three servers, over gc and over Redis", run: socketIo },
  {
    name: "startup",
    about: "the CPU time and memory that an Effect app needs to start, as it is, with subpaths and bundled",
    run: startup
  }
]
