/** The role of this process, and the part of the app that is the same in both APIs. */
import * as Effect from "effect/Effect"
import * as Schema from "effect/Schema"
import { isDeepStrictEqual } from "node:util"
import { writerOf } from "../../harness/historyFile.ts"
import { repeatAll } from "../../rollout/node/activities.ts"
import { type Carrier, type Deed, type Fact, type Role, runIntervals } from "../history.ts"

export const role = JSON.parse(process.argv[2] as string) as Role

export const isNew = role.version === 2

const write = writerOf<Fact>(role.history)

export const record = (deed: Deed): void => write({ by: role.id, api: role.api, version: role.version, ...deed })

/** The value that all carriers transport, as either version knows it. */
export interface Item {
  readonly key: string
  /** The version that has created it. */
  readonly version: number
  readonly sku?: string | undefined
  readonly stock?: number | undefined
  readonly size: string
  readonly note?: string
  readonly currency?: string
}

const FirstItem = Schema.Struct({
  key: Schema.String,
  version: Schema.Int,
  sku: Schema.String,
  stock: Schema.Int,
  size: Schema.Literals(["small", "large"]),
  note: Schema.optionalKey(Schema.String)
})

/** Makes two fields optional, adds a literal and a field with a default, and removes a field. The manual calls all that safe. */
const SecondItem = Schema.Struct({
  key: Schema.String,
  version: Schema.Int,
  sku: Schema.optional(Schema.String),
  stock: Schema.optional(Schema.Int),
  size: Schema.Literals(["huge", "small", "large"]),
  currency: Schema.String.pipe(Schema.withDecodingDefaultKey(Effect.succeed("EUR")))
})

export const Item: Schema.Codec<Item, Item> = isNew ? SecondItem : FirstItem

/** Returns the item of a version as this node has to read it. By default, it is this node's own. */
export const itemOf = (key: string, version: number = role.version): Item => ({
  key,
  version,
  sku: `TEA-${key}`,
  stock: 12 + key.length,
  size: key.length % 2 === 0 ? "small" : "large",
  ...(isNew ? { currency: version === 2 ? "CHF" : "EUR" } : version === 1 && { note: "fragile" })
})

/** Records whether an item has arrived as it was sent, and returns this node's own item with the same key. */
export const receive = (carrier: Carrier, item: Item, key = item.key): Item => {
  const isRight = isDeepStrictEqual(item, itemOf(key, item.version))
  record({ is: "received", carrier, from: item.version, wrong: isRight ? undefined : JSON.stringify(item) })
  return itemOf(key)
}

/** How long a node that is stopping waits for its work. Only a busy machine needs more than the defaults. */
export const patience = 30_000

export const options = {
  cluster: "shop",
  node: role.name,
  cookie: `hex:${"5a".repeat(32)}`,
  drainTimeout: patience,
  // No node fails in a deploy, but a busy machine can leave one without CPU time for longer than the default allows.
  detector: "erlang"
} as const

export const schedule = {
  name: `report-${role.api.replaceAll(/\W/g, "")}`,
  options: { cron: `*/${runIntervals[role.version]} * * * * *` },
  run: (due: Date): void => record({ is: "ran", due: due.getTime() })
}

/** Something that a node does again and again, each time with a new item, and with a pause in milliseconds. */
export type Activity = readonly [pause: number, act: (item: Item) => unknown]

/** Repeats each activity until the returned function is called, which then waits for the last answers. */
export const startTraffic = (activities: ReadonlyArray<Activity>): (() => Promise<unknown>) => {
  let count = 0
  const attempt = async (act: Activity[1]): Promise<void> => {
    try {
      await act(itemOf(`${role.id}/${++count}`))
      record({ is: "answered" })
    } catch (error) {
      record({ is: "failed", error: String(error) })
    }
  }
  process.stdin.unref()
  return repeatAll(activities.map(([pause, act]) => [pause, () => attempt(act)]))
}
