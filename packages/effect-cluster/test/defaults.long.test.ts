import * as ShardingConfig from "effect/cluster/ShardingConfig"
import * as Duration from "effect/Duration"
import { readFileSync } from "node:fs"
import { describe, expect, it } from "vitest"

const guide = readFileSync(new URL("../../../docs/guides/entities.md", import.meta.url), "utf8")
const documented = (key: string): string =>
  new RegExp(`^\\| \`${key}\` \\| \`?(.*?)\`? \\|`, "m").exec(guide)?.[1] ?? ""

describe("the defaults on the page for entities", () => {
  it.each([
    "shardsPerGroup",
    "availableShardGroups",
    "assignedShardGroups",
    "runnerShardWeight",
    "maxResidentEntities"
  ] as const)("match the default in Effect for %s", (key) =>
    expect(JSON.parse(documented(key))).toEqual(ShardingConfig.defaults[key])
  )

  it.each([
    "shardLockExpiration",
    "entityRegistrationTimeout",
    "entityMaxIdleTime",
    "entityMessagePollInterval"
  ] as const)("match the default in Effect for %s", (key) =>
    expect(Duration.toMillis(documented(key) as Duration.Input)).toBe(Duration.toMillis(ShardingConfig.defaults[key]))
  )
})
