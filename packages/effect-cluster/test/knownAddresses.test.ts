import { EntityAddress } from "effect/cluster/EntityAddress"
import * as EntityId from "effect/cluster/EntityId"
import * as EntityType from "effect/cluster/EntityType"
import * as ShardId from "effect/cluster/ShardId"
import { assert, it } from "@effect/vitest"
import { makeKnownAddresses } from "../src/internal/runners/knownAddresses.ts"

const addressOf = ({ group = "default", id = "one", shard = 1, type = "Cart" }) =>
  new EntityAddress({
    entityId: EntityId.make(id),
    entityType: EntityType.make(type),
    shardId: ShardId.make(group, shard)
  })

it("only shares an object between equal addresses", () => {
  for (const other of [{ group: "other" }, { id: "two" }, { shard: 2 }, { type: "Order" }].map(addressOf)) {
    const known = makeKnownAddresses()
    assert.strictEqual(known(addressOf({})), known(addressOf({})))
    assert.strictEqual(known(other), other)
  }
})

it("keeps neither long addresses nor too many", () => {
  const known = makeKnownAddresses()
  const long = { id: "x".repeat(1_000) }
  assert.notStrictEqual(known(addressOf(long)), known(addressOf(long)))
  const first = known(addressOf({}))
  for (let id = 0; id < 5_000; id++) known(addressOf({ id: `${id}` }))
  assert.notStrictEqual(known(addressOf({})), first)
})
