import { assert, describe, it } from "@effect/vitest"
import { readFileSync } from "node:fs"
import { fileOf, variablesOf } from "./support/page.ts"

const secondsIn = (text: string, pattern: RegExp): number =>
  Number(pattern.exec(text)?.[1] ?? assert.fail(`nothing matches ${pattern}`))

const page = readFileSync(new URL("../../../docs/deploy/platforms.md", import.meta.url), "utf8")
const longestShutdown = secondsIn(page, /takes \*\*up to (\d+) seconds/)

describe("the grace period", () => {
  it.each<readonly [file: string, setting: RegExp]>([
    ["kubernetes.yaml", /terminationGracePeriodSeconds: (\d+)/],
    ["compose.yaml", /stop_grace_period: (\d+)s/],
    ["stack.yaml", /stop_grace_period: (\d+)s/],
    ["fly.toml", /kill_timeout = "(\d+)s"/],
    ["render.yaml", /maxShutdownDelaySeconds: (\d+)/],
    ["ecs.yaml", /StopTimeout: (\d+)/],
    ["orders.nomad.hcl", /kill_timeout = "(\d+)s"/],
    ["orders.service", /TimeoutStopSec=(\d+)/],
    ["ecosystem.config.cjs", /kill_timeout: (\d+)_000/]
  ])("in %s is longer than a shutdown may take", (file, setting) => {
    assert.isAbove(secondsIn(fileOf(file), setting), longestShutdown)
  })

  it("on Railway is longer than a shutdown may take", () => {
    assert.isAbove(Number(variablesOf("Railway")["RAILWAY_DEPLOYMENT_DRAINING_SECONDS"]), longestShutdown)
  })
})
