import * as ShardingConfig from "effect/cluster/ShardingConfig"
import * as Duration from "effect/Duration"
import { readFileSync } from "node:fs"
import { describe, expect, it } from "vitest"

const tables = ["../../../docs/reference/entities.md", "../src/EffectCluster.ts"]
  .map((path) => readFileSync(new URL(path, import.meta.url), "utf8").replaceAll(/^ +\* /gm, ""))
  .join("\n")
const documented = (key: string): string =>
  new RegExp(`^\\| \`${key}\` \\| \`?(.*?)\`? \\|`, "m").exec(tables)?.[1] ?? ""

describe("the documented defaults for entities", () => {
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
