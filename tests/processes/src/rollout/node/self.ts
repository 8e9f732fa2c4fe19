/** The role of this process, and the part of its work that is the same in both APIs. */
import { appendFileSync, readFileSync } from "node:fs"
import { setTimeout as sleep } from "node:timers/promises"
import { writerOf } from "../../harness/historyFile.ts"
import {
  cluster,
  cookie,
  type Deed,
  type Fact,
  type Id,
  media,
  type Medium,
  type Role,
  runInterval,
  topics
} from "../history.ts"

export const role = JSON.parse(process.argv[2] as string) as Role

const write = writerOf<Fact>(role.history)

export const record = (deed: Deed): void => write({ by: role.id, ...deed })

/** A call or a message. */
export interface Numbered {
  readonly by: Id
  readonly n: number
}

/** How long a node that is leaving waits for calls, entities and runs. Only a busy machine needs more than the defaults. */
export const patience = 30_000

export const options = {
  cluster,
  node: role.name,
  cookie,
  metadata: { id: role.id },
  drainTimeout: patience
}

export const listening = { host: role.host, port: role.port }

export const gossip = { multicastIf: "eth0" }

export const hear = (medium: Medium, { by, n }: Numbered): void => record({ is: "heard", medium, from: by, n })

export const ownTopic = topics[Number.parseInt(role.id.slice(1)) % topics.length] as string

/** Answers a call. That takes long enough for most nodes to have a call in progress when they are told to leave. */
export const handle = async ({ by, n }: Numbered): Promise<number> => {
  if (by !== role.id) record({ is: "serving", what: "calls" })
  await sleep(500)
  record({ is: "served", caller: by, n })
  return n
}

export const schedule = {
  name: `report-${role.api.replaceAll(/\W/g, "")}`,
  options: { cron: `*/${runInterval / 1_000} * * * * *`, stopTimeout: patience },
  lastRun: (): number | undefined => {
    const last = readFileSync(role.store, "utf8").split("\n").at(-2)
    return last === undefined ? undefined : Number(last)
  },
  /** Takes half of the interval, so that a leader is often in the middle of a run when it is told to leave. */
  run: async (date: Date): Promise<void> => {
    const due = date.getTime()
    record({ is: "running", due })
    await sleep(runInterval / 2)
    appendFileSync(role.store, `${due}\n`)
    record({ is: "ran", due })
  }
}

/** The operations of one API. */
interface Traffic {
  readonly call: (question: Numbered) => Promise<number>
  readonly publish: (topic: string, message: Numbered) => unknown
  readonly broadcast: Readonly<Record<Medium, (message: Numbered) => unknown>>
  readonly announce: (n: number) => unknown
  /** Reads `gc_topic_messages_total`. Only the nodes that check their filters call it. */
  readonly countMessages: (outcome: "received" | "unwanted") => number
  /** Stops any further traffic that only this API has, and waits for its last answers. */
  readonly stopRest?: () => Promise<unknown>
}

/** The number of calls after which a node updates its entry in the presence. */
const callsPerUpdate = 24

/** The counts of messages when the last unwanted one was noticed. */
let atLastUnwanted = { received: 0, unwanted: 0 }

/**
 * Some nodes precede each message with one to a new topic. If more messages than there are nodes arrive
 * without an unwanted one, filters must therefore have held those back.
 */
const checkFilters = (received: number, unwanted: number): void => {
  if (unwanted > atLastUnwanted.unwanted) atLastUnwanted = { received, unwanted }
  else if (unwanted > 0 && received - atLastUnwanted.received > role.nodes) record({ is: "filtered" })
}

/**
 * Makes one call after the other, each with a broadcast on both media, and every second one with a message to a topic. Returns a function
 * that stops this, and waits for the last answer.
 */
export const startTraffic = ({
  announce,
  broadcast,
  call,
  countMessages,
  publish,
  stopRest
}: Traffic): (() => Promise<void>) => {
  const stopping = new AbortController()
  const loop = async (): Promise<void> => {
    for (let n = 1; !stopping.signal.aborted; n++) {
      if (n % callsPerUpdate === 1) {
        record({ is: "announcing", n })
        await announce(n)
      }
      if (n % 2 === 1) {
        if (role.checksFilters) {
          checkFilters(countMessages("received"), countMessages("unwanted"))
          await publish(`${role.id}/${n}`, { by: role.id, n })
        }
        const topic = topics[n % topics.length] as string
        record({ is: "publishing", topic, n })
        await publish(topic, { by: role.id, n })
      }
      for (const medium of media) {
        record({ is: "broadcasting", medium, from: role.id, n })
        await broadcast[medium]({ by: role.id, n })
      }
      record({ is: "calling", n })
      try {
        record({ is: "answered", n, answer: await call({ by: role.id, n }) })
      } catch (error) {
        record({ is: "failed", n, error: String(error) })
      }
    }
    await stopRest?.()
    record({ is: "quiet" })
  }
  const stopped = loop()
  // The harness closes stdin at the end of the test.
  process.stdin.on("end", () => stopping.abort())
  process.stdin.unref()
  return () => {
    stopping.abort()
    return stopped
  }
}
