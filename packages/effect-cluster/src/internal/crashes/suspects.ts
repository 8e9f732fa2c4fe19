/** Decides which entities and singletons may have ended the previous owner of their shard. `crashingWork.ts` explains the rules. */
import * as Quarantine from "@gc/core/unstable/Quarantine"
import type { EntityAddress } from "effect/cluster/EntityAddress"
import * as ShardId from "effect/cluster/ShardId"
import * as Clock from "effect/Clock"
import * as Duration from "effect/Duration"
import * as Effect from "effect/Effect"
import * as Latch from "effect/Latch"
import type { SqlError } from "effect/sql/SqlError"
import { keyOf, type Node } from "../corrections/correction.ts"
import { type ClaimedWork, readClaimedWork } from "./claimedWork.ts"
import { type DeathRow, endQuarantines, idOf, latestNotice, noticeOf, readRows } from "./deathTable.ts"

/** How many milliseconds after a death, or after its locks have expired, a shard can still come from the dead runner. */
const takeoverTime = 30_000

/** For how many milliseconds after a takeover the setups of its entities are watched. */
const setupTime = 30_000

/** How many setups are watched after one death. Each costs two writes, and the call that has met the death is among the first. */
const maxSetups = 256

/** How often a node checks whether the rows that are older than itself have gone, in milliseconds. */
const inheritedInterval = 60_000

/** Work that is only started once its row says so. */
export interface Suspect {
  readonly shardId: ShardId.ShardId
  readonly kind: string
  readonly name: string
  row: DeathRow
  /** Whether the dead runner may never have had this work. Such work doesn't wait for a second runner. */
  readonly isGuess: boolean
  /** Opens once the work has shown that it doesn't end its process. */
  readonly cleared: Latch.Latch
  readonly claimed: ClaimedWork | undefined
  /** What this node has last written about the work. */
  phase: "found" | "waiting" | "running"
}

/** What a node found when it took a shard over. */
interface Takeover {
  /** In milliseconds since 1970. */
  readonly at: number
  /** The death that may have freed the shard. All shards of one death share the count of its watched setups. */
  readonly death: { readonly at: number; setups: number } | undefined
  readonly rows: ReadonlyMap<string, DeathRow>
  readonly claimed: ReadonlyMap<string, ClaimedWork>
  /** The suspects that have been asked for, by their key. */
  readonly suspects: Map<string, Suspect>
}

export interface Suspects {
  /** Notes which runners and rows were there before this runner. If an orderly deploy has stopped them all, it ends the quarantines. */
  readonly beforeRegistration: Effect.Effect<void, SqlError>
  /** Examines shards that this node has just locked. */
  readonly takeOver: (shards: ReadonlyArray<string>) => Effect.Effect<void, SqlError>
  /** Whether this node has known the work without any deaths. */
  readonly isVeteran: (row: DeathRow) => boolean
  readonly forget: (shard: string) => void
  /** Whether any shard of this node can have suspects. */
  readonly isActive: () => boolean
  /** Returns the suspect for an entity that is about to start. */
  readonly entity: (address: EntityAddress, now: number) => Suspect | undefined
  readonly singleton: (shardId: ShardId.ShardId, name: string) => Suspect | undefined
  /** Returns the suspect of an entity if the previous owner had claimed a message for it. */
  readonly claimedBy: (address: EntityAddress) => Suspect | undefined
}

export const makeSuspects = ({ config, down, scope, sql }: Node): Suspects => {
  const lockExpiration = Duration.toMillis(Duration.fromInputUnsafe(config.shardLockExpiration))
  const takeovers = new Map<string, Takeover>()
  let earlierRunners: ReadonlyArray<string> | undefined
  let hasTakenOver = false
  let death: Takeover["death"]
  /** The IDs of the rows of work that have been there ever since this node started. */
  let inherited: ReadonlySet<string> | undefined

  const read = Effect.gen(function* () {
    const all = yield* readRows(sql, yield* Clock.currentTimeMillis)
    inherited = new Set(all.flatMap(({ id, shard }) => (shard !== "" && inherited?.has(id) !== false ? id : [])))
    return all
  })

  const followInherited = Effect.gen(function* () {
    while (inherited?.size !== 0) yield* Effect.delay(Effect.ignore(read), inheritedInterval)
  })

  const beforeRegistration = Effect.gen(function* () {
    if (earlierRunners !== undefined) return
    earlierRunners = (yield* sql`SELECT address FROM cluster_runners`.values).map(([address]) => String(address))
    const all = yield* Effect.ensuring(read, Effect.forkIn(Effect.interruptible(followInherited), scope))
    // A runner that dies leaves its registration, or else there is a notice that is newer than the count.
    const noticeAt = latestNotice(all)
    if (earlierRunners.length > 0 || !all.some(({ deaths, diedAt }) => deaths >= 2 && diedAt >= noticeAt)) return
    yield* endQuarantines(sql, yield* Clock.currentTimeMillis)
  })

  /** Returns the death that may have freed the shards which this node takes now. */
  const recentDeath = (alive: ReadonlySet<string>, noticeAt: number, now: number): Takeover["death"] => {
    // A runner that stops removes its registration. If none of the registered runners is left, they have died before this one started.
    const isFirst = !hasTakenOver && !(earlierRunners ?? []).some((runner) => alive.has(runner))
    const haveAllDied = isFirst && ((earlierRunners ?? []).length > 0 || now - noticeAt < Quarantine.healthyAfter)
    hasTakenOver = true
    const at = haveAllDied ? now : Math.max(down.latest()?.at ?? -Infinity, noticeAt)
    if (at > (death?.at ?? -Infinity)) death = { at, setups: 0 }
    return death !== undefined && now - death.at < lockExpiration + takeoverTime ? death : undefined
  }

  const takeOver: Suspects["takeOver"] = Effect.fnUntraced(function* (shards) {
    const now = yield* Clock.currentTimeMillis
    const alive = yield* down.alive
    const all = yield* read
    const recent = recentDeath(alive, latestNotice(all), now)
    const counted = (row: DeathRow): DeathRow => {
      if (row.runner === null) return row
      // A runner that is stopping after an uncaught exception can still be a member.
      const noticeAt = noticeOf(all, row.runner) ?? -Infinity
      if (alive.has(row.runner) && noticeAt <= row.diedAt) return row
      return { ...row, deaths: row.deaths + 1, diedAt: down.deathOf(row.runner)?.at ?? now }
    }
    const rows = all.filter(({ shard }) => shards.includes(shard)).map(counted)
    const affected = recent === undefined ? [...new Set(rows.map(({ shard }) => shard))] : shards
    if (affected.length === 0) return
    const claimed = yield* readClaimedWork(sql, affected)
    const rowsById = new Map(rows.map((row) => [row.id, row]))
    for (const shard of affected) {
      takeovers.set(shard, { at: now, death: recent, rows: rowsById, claimed, suspects: new Map() })
    }
  })

  /** Returns the suspect for a key, unless it has been cleared. Without a row, `wasRunning` decides whether a recent death counts. */
  const find = (
    shardId: ShardId.ShardId,
    key: string,
    work: Pick<Suspect, "kind" | "name">,
    wasRunning: (takeover: Takeover) => "yes" | "perhaps" | "no"
  ): Suspect | undefined => {
    const shard = ShardId.toString(shardId)
    const takeover = takeovers.get(shard)
    if (takeover === undefined) return undefined
    const known = takeover.suspects.get(key)
    if (known !== undefined) return known.cleared.isOpen() ? undefined : known
    const stored = takeover.rows.size === 0 ? undefined : takeover.rows.get(idOf(key))
    const claimed = takeover.claimed.get(key)
    const answer = stored !== undefined || claimed !== undefined ? "yes" : wasRunning(takeover)
    if (answer === "no") return undefined
    const row =
      stored ?? (takeover.death && { id: idOf(key), shard, deaths: 1, diedAt: takeover.death.at, runner: null })
    if (row === undefined) return undefined
    const { kind, name } = claimed ?? work
    const isGuess = answer === "perhaps"
    const suspect: Suspect = { shardId, kind, name, row, isGuess, claimed, cleared: Latch.makeUnsafe(), phase: "found" }
    takeover.suspects.set(key, suspect)
    return suspect
  }

  const findEntity = (address: EntityAddress, wasRunning: Parameters<typeof find>[3]): Suspect | undefined => {
    const work = { kind: "entity", name: `${address.entityType}/${address.entityId}` }
    return find(address.shardId, keyOf(address), work, wasRunning)
  }

  return {
    beforeRegistration,
    takeOver,
    isVeteran: ({ id }) => inherited?.has(id) === false,
    forget: (shard) => void takeovers.delete(shard),
    isActive: () => takeovers.size > 0,
    entity: (address, now) =>
      findEntity(address, (takeover) =>
        takeover.death !== undefined && now - takeover.at < setupTime && takeover.death.setups++ < maxSetups
          ? "perhaps"
          : "no"
      ),
    singleton: (shardId, name) =>
      find(shardId, JSON.stringify([shardId.group, name]), { kind: "singleton", name }, () => "yes"),
    claimedBy: (address) =>
      takeovers.get(ShardId.toString(address.shardId))?.claimed.has(keyOf(address)) === true
        ? findEntity(address, () => "yes")
        : undefined
  }
}
